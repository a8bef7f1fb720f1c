package network.mandala.runtime.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** The keys that rotations left in a Secret: one a line, oldest first. */
public final class KeyHistory {
  /** The Secret's field. The chart does not manage it, so a rollback leaves it. */
  public static final String FIELD = "history";

  private KeyHistory() {}

  public static List<String> parse(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  public static String format(List<String> keys) {
    return String.join("\n", keys);
  }

  /** From a mounted Secret. Empty if the key was never rotated; it may include the key itself. */
  public static List<String> loadBeside(Path keyFile) throws IOException {
    try {
      return parse(Files.readString(keyFile.resolveSibling(FIELD)));
    } catch (NoSuchFileException neverRotated) {
      return List.of();
    }
  }
}
