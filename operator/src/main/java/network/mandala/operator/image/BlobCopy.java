package network.mandala.operator.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;

/** Streams blobs between two registries, because a layer can exceed the operator's disk. */
record BlobCopy(RegistryClient from, String source, RegistryClient to, String target) {

  /** Does nothing if the target has the blob. The target checks its digest. */
  void copy(JsonNode descriptor) {
    var digest = new Digest(descriptor.path("digest").asText());
    long size = descriptor.path("size").asLong();
    var pipes = new CopyOnWriteArrayList<Pipe>();
    var pullFault = new AtomicReference<RegistryFault>();
    try {
      to.pushBlob(
          target, digest, size, () -> startPull(digest, size, pipes, pullFault), Progress.SILENT);
    } catch (RegistryFault pushFault) {
      throw pullFault.get() == null ? pushFault : pullFault.get();
    } finally {
      pipes.forEach(BlobCopy::closeSource);
    }
  }

  /** The pull ends when the pipe's source is closed. */
  private InputStream startPull(
      Digest digest, long size, List<Pipe> pipes, AtomicReference<RegistryFault> fault) {
    try {
      var pipe = Pipe.open();
      pipes.add(pipe);
      Thread.ofVirtual().name("blob-copy").start(() -> pull(digest, size, pipe, fault));
      return Channels.newInputStream(pipe.source());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void pull(Digest digest, long size, Pipe pipe, AtomicReference<RegistryFault> fault) {
    try (var out = Channels.newOutputStream(pipe.sink())) {
      try {
        from.pullBlob(source, digest, () -> out, size, Progress.SILENT);
      } catch (RegistryFault e) {
        fault.set(e);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void closeSource(Pipe pipe) {
    try {
      pipe.source().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
