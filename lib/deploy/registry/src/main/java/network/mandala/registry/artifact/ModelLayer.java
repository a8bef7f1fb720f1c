package network.mandala.registry.artifact;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import network.mandala.registry.Digest;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * The files of a model as a layer of an image: a tar, not packed, with the folder {@link #FOLDER}.
 * Its bytes depend on nothing but the files', and are made while they are read: models are larger
 * than memories and temporary folders.
 */
public final class ModelLayer {
  /** Where the files lie in an image that has the layer. */
  static final String FOLDER = "models/";

  private static final int READABLE = 0644;
  private static final int RECORD = 512;
  private static final int BUFFER = 1 << 20;

  /** Two empty records. */
  private static final byte[] END = new byte[2 * RECORD];

  /**
   * @param head that stands before the file
   * @param padding up to the next record
   */
  private record Entry(Path file, long length, byte[] head, byte[] padding) {
    static Entry of(String name, Path file) throws IOException {
      long length = Files.size(file);
      return new Entry(
          file, length, announced(FOLDER + name, length), new byte[(int) (-length & (RECORD - 1))]);
    }

    long size() {
      return head.length + length + padding.length;
    }
  }

  private final List<Entry> entries = new ArrayList<>();
  private final long size;
  private final Digest model;
  private final Digest digest;

  private ModelLayer(SequencedMap<String, Path> files) throws IOException {
    for (var file : files.entrySet()) {
      entries.add(Entry.of(file.getKey(), file.getValue()));
    }
    size = entries.stream().mapToLong(Entry::size).sum() + END.length;
    var ofFiles = new ArrayList<Digest>();
    var ofLayer = Digest.sha256();
    for (var entry : entries) {
      var ofFile = Digest.sha256();
      ofLayer.update(entry.head());
      try (var in = Files.newInputStream(entry.file())) {
        var buffer = new byte[BUFFER];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
          ofFile.update(buffer, 0, read);
          ofLayer.update(buffer, 0, read);
        }
      }
      ofFiles.add(Digest.of(ofFile));
      ofLayer.update(entry.padding());
    }
    ofLayer.update(END);
    model = ofFiles.getFirst();
    digest = Digest.of(ofLayer);
  }

  /**
   * Reads the files once, for their digests.
   *
   * @param files by the names that runners know them by; the model itself is the first
   */
  public static ModelLayer of(SequencedMap<String, Path> files) throws IOException {
    return new ModelLayer(files);
  }

  /** Of the model itself. */
  public Digest model() {
    return model;
  }

  public Digest digest() {
    return digest;
  }

  public long size() {
    return size;
  }

  /** All its bytes; a file that has changed since gives others than its digest says. */
  public InputStream open() {
    var parts = new ArrayList<InputStream>();
    try {
      for (var entry : entries) {
        parts.add(new ByteArrayInputStream(entry.head()));
        parts.add(Files.newInputStream(entry.file()));
        parts.add(new ByteArrayInputStream(entry.padding()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    parts.add(new ByteArrayInputStream(END));
    return new SequenceInputStream(Collections.enumeration(parts));
  }

  private static byte[] announced(String name, long length) throws IOException {
    var entry = new TarArchiveEntry(name);
    entry.setSize(length);
    entry.setMode(READABLE);
    entry.setModTime(0L);
    entry.setIds(0, 0);
    entry.setNames("", "");
    var head = new ByteArrayOutputStream();
    // Left open: closing it would ask for the file's bytes.
    var tar = new TarArchiveOutputStream(head, StandardCharsets.UTF_8.name());
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.putArchiveEntry(entry);
    return head.toByteArray();
  }
}
