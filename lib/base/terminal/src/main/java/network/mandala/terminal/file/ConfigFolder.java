package network.mandala.terminal.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Where the command line keeps what belongs to a person. */
public final class ConfigFolder {
  private ConfigFolder() {}

  /** As the XDG base directories say it. */
  public static Path of(Map<String, String> environment, String home) {
    var base = environment.getOrDefault("XDG_CONFIG_HOME", "");
    return (base.startsWith("/") ? Path.of(base) : Path.of(home, ".config")).resolve("mandala");
  }

  /** As above, for who runs this process. */
  public static Path ofThisPerson() {
    return of(System.getenv(), System.getProperty("user.home"));
  }

  public static void make(Path folder) throws IOException {
    FileModes.createPrivateFolders(folder);
  }
}
