package network.mandala.mesh.log;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that others append to. When it is full, its content moves to {@code NAME.1}. */
public record LogFile(Path path) {
  static final long MAX_BYTES = 10 << 20;

  /** Copies and truncates, because the writers keep the file open. */
  public void rotateIfFull() {
    if (path.toFile().length() <= MAX_BYTES) {
      return;
    }
    try (var file = FileChannel.open(path, WRITE)) {
      try {
        Files.copy(path, path.resolveSibling(path.getFileName() + ".1"), REPLACE_EXISTING);
      } finally {
        file.truncate(0);
      }
    } catch (IOException _) {
      // A full disk costs the older lines, and must not stop the app.
    }
  }
}
