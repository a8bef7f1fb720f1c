package network.mandala.terminal.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import network.mandala.terminal.Failure;

/**
 * Sets and checks POSIX modes. Windows has none: there a file inherits its folder's access list.
 */
public final class FileModes {
  private FileModes() {}

  /** Refuses a key file that the group or others have any access to. */
  public static void requirePrivate(Path key) throws IOException {
    if (hasModes(key)
        && !PosixFilePermissions.toString(Files.getPosixFilePermissions(key)).endsWith("------")) {
      throw new Failure(
          "the key file %s can be read or written by others: chmod 600 %s (and if others saw it, use a new key)"
              .formatted(key, key));
    }
  }

  /**
   * @throws java.nio.file.FileAlreadyExistsException instead of overwriting
   */
  public static void createPrivate(Path file, byte[] content) throws IOException {
    var channel = Files.newByteChannel(file, Set.of(CREATE_NEW, WRITE), mode(file, "rw-------"));
    try (var out = Channels.newOutputStream(channel)) {
      out.write(content);
    }
  }

  public static void createPrivateFolders(Path folder) throws IOException {
    Files.createDirectories(folder, mode(folder, "rwx------"));
  }

  /**
   * @param mode as {@code ls} shows it
   */
  public static void set(Path file, String mode) throws IOException {
    if (hasModes(file)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
  }

  private static FileAttribute<?>[] mode(Path path, String mode) {
    return hasModes(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
