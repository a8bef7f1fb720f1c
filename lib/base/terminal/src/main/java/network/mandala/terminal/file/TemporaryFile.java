package network.mandala.terminal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A private file that is deleted on closing, unless it was moved. */
public record TemporaryFile(Path path) implements AutoCloseable {
  public static TemporaryFile create() throws IOException {
    return new TemporaryFile(Files.createTempFile("mandala-", ".part"));
  }

  /** For a download that replaces {@code target} only once it is whole. */
  public static TemporaryFile beside(Path target) throws IOException {
    var folder = target.toAbsolutePath().normalize().getParent();
    if (folder == null || Files.isDirectory(target) || !Files.isDirectory(folder)) {
      throw new IOException("name a file in a folder that exists");
    }
    return isSpecial(target)
        ? create()
        : new TemporaryFile(Files.createTempFile(folder, ".mandala-", ".part"));
  }

  public void moveTo(Path target) throws IOException {
    if (isSpecial(target)) {
      try (var out = Files.newOutputStream(target)) {
        Files.copy(path, out);
      }
    } else {
      Files.move(path, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** A device, pipe or link is written to and not replaced. */
  private static boolean isSpecial(Path target) {
    return Files.exists(target) && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(path);
  }
}
