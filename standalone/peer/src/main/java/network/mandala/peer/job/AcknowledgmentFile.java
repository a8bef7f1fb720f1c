package network.mandala.peer.job;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * What payers have signed that they owe, one JSON object per line. A full file replaces the one
 * whose name ends in {@code .1}. Thread-safe.
 */
public final class AcknowledgmentFile {
  public static final long MAX_BYTES = 32L << 20;

  private final Path file;
  private final long maxBytes;

  public AcknowledgmentFile(Path file, long maxBytes) {
    this.file = file;
    this.maxBytes = maxBytes;
  }

  /** Returns once the line is on the disk. */
  public synchronized void append(String json) throws IOException {
    var line = ByteBuffer.wrap((json + "\n").getBytes(StandardCharsets.UTF_8));
    if (Files.exists(file) && Files.size(file) + line.remaining() > maxBytes) {
      Files.move(
          file,
          file.resolveSibling(file.getFileName() + ".1"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    try (var out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (line.hasRemaining()) {
        out.write(line);
      }
      out.force(false);
    }
  }
}
