package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import network.mandala.text.PlainText;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/** Finds the files of the tar archive within an age file, in whatever order they were packed. */
final class TarIndex {
  private static final int BLOCK_BYTES = 512;
  private static final int MAX_ENTRIES = 100_000;

  /** Where a file's content lies. */
  record Span(long start, long length) {}

  private TarIndex() {}

  /** Our names fit into a plain header, so the extended headers of other programs are skipped. */
  static Map<String, Span> read(AgeFile file) throws IOException {
    var files = new HashMap<String, Span>();
    long position = 0;
    for (int count = 0; count < MAX_ENTRIES; count++) {
      var block = file.read(position, BLOCK_BYTES).readAllBytes();
      if (Arrays.equals(block, new byte[BLOCK_BYTES])) {
        file.read(position, file.size() - position).transferTo(OutputStream.nullOutputStream());
        return files;
      }
      var entry = parse(block);
      var span = new Span(position + BLOCK_BYTES, entry.getSize());
      if (span.length() > file.size() - span.start()) {
        throw new IOException("the tar file in it is cut off");
      }
      var name = entry.getName().replaceFirst("^\\./", "");
      boolean isSkipped = entry.isDirectory() || entry.isPaxHeader() || entry.isGlobalPaxHeader();
      boolean isPlain =
          entry.getLinkFlag() == TarConstants.LF_NORMAL
              || entry.getLinkFlag() == TarConstants.LF_OLDNORM;
      if (!isSkipped && (!isPlain || files.put(name, span) != null)) {
        throw new IOException(
            "it has %s twice, or not as a plain file".formatted(PlainText.line(name)));
      }
      position = span.start() + Math.ceilDiv(span.length(), BLOCK_BYTES) * BLOCK_BYTES;
    }
    throw new IOException("it has more than %d entries".formatted(MAX_ENTRIES));
  }

  private static TarArchiveEntry parse(byte[] block) throws IOException {
    try {
      if (block.length == BLOCK_BYTES && TarUtils.verifyCheckSum(block)) {
        return new TarArchiveEntry(block, ZipEncodingHelper.getZipEncoding(ISO_8859_1));
      }
    } catch (IllegalArgumentException _) {
      // It is refused like one with a wrong checksum.
    }
    throw new IOException("it does not hold a whole tar file without compression");
  }
}
