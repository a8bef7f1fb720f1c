package network.mandala.terminal.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import network.mandala.terminal.Failure;

/** Reads and creates the files that a user names. Each error becomes a {@link Failure}. */
public final class UserFiles {
  private UserFiles() {}

  /**
   * Reads up to one byte more than {@code maxBytes}, so that the caller can refuse a longer file.
   */
  public static byte[] read(Path file, int maxBytes, String ifMissing) {
    try (var in = Files.newInputStream(file)) {
      return in.readNBytes(maxBytes + 1);
    } catch (NoSuchFileException e) {
      throw new Failure(ifMissing, e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** Reads the first bytes of a key file, and refuses one that others may read. */
  public static byte[] readKey(Path file, int length, String ifMissing) {
    try {
      FileModes.requirePrivate(file);
      try (var in = Files.newInputStream(file)) {
        return in.readNBytes(length);
      }
    } catch (NoSuchFileException e) {
      throw new Failure(ifMissing, e);
    } catch (IOException e) {
      throw new Failure("cannot read the key file " + file + ": " + e.getMessage(), e);
    }
  }

  /** Creates a key file for its owner only. It never overwrites a file. */
  public static void createKey(Path file, byte[] key) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      FileModes.createPrivate(file, key);
    } catch (FileAlreadyExistsException e) {
      throw new Failure("there is a file " + file + " already: it is not overwritten", e);
    } catch (IOException e) {
      throw new Failure("cannot make the key file " + file + ": " + e.getMessage(), e);
    }
  }
}
