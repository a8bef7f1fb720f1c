package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedApplication;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes an archive to a stream in one pass, with constant memory. Not thread-safe. */
public final class ArchiveWriter {
  private static final int PART_BYTES = 16 << 20;

  private final AgeOutput age;
  private final TarArchiveOutputStream tar;
  private final byte[] part = new byte[PART_BYTES];

  /** Writes one stream of the archive. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** The caller closes the stream. */
  public ArchiveWriter(OutputStream out, String passphrase) throws IOException {
    this(out, passphrase, AgeHeader.WORK_FACTOR);
  }

  /** With another cost of the key, which takes 2 to the power of {@code workFactor} KiB. */
  public ArchiveWriter(OutputStream out, String passphrase, int workFactor) throws IOException {
    this(out, AgeHeader.create(passphrase, workFactor, new SecureRandom()));
  }

  ArchiveWriter(OutputStream out, AgeHeader header) throws IOException {
    age = new AgeOutput(out, header);
    tar = new TarArchiveOutputStream(age);
  }

  void add(String name, Content content) throws IOException {
    var parts = new Parts(name);
    content.writeTo(parts);
    parts.store();
  }

  /** The description comes last, because pods tell the secrets on the way. */
  void finish(ArchivedApplication application) throws IOException {
    var json =
        Json.PLAIN
            .copy()
            .setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL)
            .writerWithDefaultPrettyPrinter()
            .writeValueAsBytes(application);
    entry(Layout.DESCRIPTION, json, json.length);
    tar.finish();
    age.finish();
  }

  private void entry(String name, byte[] bytes, int length) throws IOException {
    var entry = new TarArchiveEntry(name);
    entry.setSize(length);
    entry.setMode(0100600);
    tar.putArchiveEntry(entry);
    tar.write(bytes, 0, length);
    tar.closeArchiveEntry();
  }

  private final class Parts extends OutputStream {
    private final String name;
    private int number;
    private int filled;

    Parts(String name) {
      this.name = name;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        if (filled == part.length) {
          store();
        }
        int taken = Math.min(length - done, part.length - filled);
        System.arraycopy(bytes, offset + done, part, filled, taken);
        filled += taken;
        done += taken;
      }
    }

    void store() throws IOException {
      entry(Layout.part(name, number++), part, filled);
      filled = 0;
    }
  }
}
