package network.mandala.runtime.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** The keys that a rotation left in a mounted Secret: the file {@code history}, one key a line. */
public final class KeyHistory {
  private KeyHistory() {}

  /** Oldest first. Empty if the key was never rotated; it may include the key itself. */
  public static List<String> loadBeside(Path keyFile) throws IOException {
    try {
      return Files.readAllLines(keyFile.resolveSibling("history")).stream()
          .map(String::strip)
          .filter(line -> !line.isEmpty())
          .toList();
    } catch (NoSuchFileException neverRotated) {
      return List.of();
    }
  }
}
