package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import network.mandala.text.PlainText;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Refuses the tar archive of a volume if unpacking it could write outside the volume. */
final class VolumeCheck {
  /** For one entry's headers, which the parser keeps in memory. */
  private static final long MAX_HEADER_BYTES = 16 << 20;

  private static final int MAX_LINKS = 2_000_000;

  /** Hashes, so that long names take no more memory. */
  private final Set<UUID> links = new HashSet<>();

  private long allowedBytes;

  private VolumeCheck() {}

  static void require(InputStream archive) throws IOException {
    new VolumeCheck().read(archive);
  }

  private void read(InputStream archive) throws IOException {
    var tar = new TarArchiveInputStream(limited(archive), ISO_8859_1.name());
    while (true) {
      allowedBytes = MAX_HEADER_BYTES;
      var entry = tar.getNextEntry();
      if (entry == null) {
        return;
      }
      check(entry);
      allowedBytes = Long.MAX_VALUE;
      // The next call of getNextEntry is to read only headers.
      for (long left = entry.getRealSize(), skipped = 1; left > 0 && skipped > 0; left -= skipped) {
        skipped = tar.skip(left);
      }
    }
  }

  private void check(TarArchiveEntry entry) throws IOException {
    if (entry.isBlockDevice() || entry.isCharacterDevice()) {
      throw refusal(entry, "is a device");
    }
    var path = inside(entry, entry.getName());
    boolean isLink =
        entry.isSymbolicLink()
            || (entry.isLink() && links.contains(hash(inside(entry, entry.getLinkName()))));
    if (isLink && (path.isEmpty() || (links.add(hash(path)) && links.size() > MAX_LINKS))) {
      throw refusal(entry, "is a link in place of the top folder, or one too many");
    }
  }

  /** Returns the path without empty steps and dots. A link itself may point anywhere. */
  private String inside(TarArchiveEntry entry, String name) throws IOException {
    var steps =
        Stream.of(name.split("/", -1))
            .filter(step -> !step.isEmpty() && !step.equals("."))
            .toList();
    if (!(name + "/").startsWith("./") || steps.contains("..") || name.length() > 4096) {
      throw refusal(entry, "does not lie below ./");
    }
    for (int depth = 1; depth < steps.size() && !links.isEmpty(); depth++) {
      if (links.contains(hash(String.join("/", steps.subList(0, depth))))) {
        throw refusal(entry, "lies behind a link");
      }
    }
    return String.join("/", steps);
  }

  private static UUID hash(String path) {
    return UUID.nameUUIDFromBytes(path.getBytes(UTF_8));
  }

  private static IOException refusal(TarArchiveEntry entry, String why) {
    return new IOException(PlainText.excerpt(entry.getName()) + " " + why);
  }

  private InputStream limited(InputStream in) {
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        allowedBytes -= count;
        if (allowedBytes < 0) {
          throw new IOException("an entry's header is too large");
        }
        return count;
      }
    };
  }
}
