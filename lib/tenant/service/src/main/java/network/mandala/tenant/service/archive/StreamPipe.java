package network.mandala.tenant.service.archive;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.CompletableFuture;

/**
 * Reads what a writer produces in another thread, in constant memory. The writer's failure takes
 * the place of the end, so a part never passes for the whole.
 */
final class StreamPipe extends FilterInputStream {
  /** Null if the writer has succeeded. */
  private final CompletableFuture<Exception> failure = new CompletableFuture<>();

  /** It must leave the stream open. */
  interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  private StreamPipe(Pipe pipe) {
    super(Channels.newInputStream(pipe.source()));
  }

  /** Closing the stream makes the writer's next write fail. */
  static StreamPipe open(Writer writer) {
    try {
      var pipe = Pipe.open();
      var stream = new StreamPipe(pipe);
      Thread.ofVirtual().start(() -> stream.fill(pipe, writer));
      return stream;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fill(Pipe pipe, Writer writer) {
    try (var out = Channels.newOutputStream(pipe.sink())) {
      writer.writeTo(out);
      failure.complete(null);
    } catch (IOException | RuntimeException e) {
      failure.complete(e);
    } finally {
      failure.complete(new IOException("the transfer was cut off"));
    }
  }

  /** For a reader that may hide the failure, as that of gzip does after a complete member. */
  void requireWhole() throws IOException {
    close();
    var cause = failure.join();
    if (cause != null) {
      throw new IOException(cause.getMessage(), cause);
    }
  }

  @Override
  public int read() throws IOException {
    return checked(super.read());
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    return checked(super.read(bytes, offset, length));
  }

  private int checked(int result) throws IOException {
    if (result < 0 && failure.join() != null) {
      requireWhole();
    }
    return result;
  }
}
