package network.mandala.crds.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The programs of the control plane, as {@code cluster/programs.sh} gets them. */
public final class Programs {
  private Programs() {}

  /**
   * Where a program is: in the folder that {@code MANDALA_PROGRAMS} names, else in the cache.
   *
   * @throws IllegalStateException when it is not there
   */
  static Path find(String name) {
    return findOptional(name)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "There is no program "
                        + folder().resolve(name)
                        + ". Run cluster/programs.sh, which gets it, or set MANDALA_PROGRAMS to a folder that has it."));
  }

  /** The same, for tests that can do without. */
  public static Optional<Path> findOptional(String name) {
    return Optional.of(folder().resolve(name)).filter(Files::isExecutable);
  }

  /** The files of a package that has no program, such as gateway-api. */
  public static Path packageFolder(String name) {
    Path folder = cache().resolve("packages").resolve(name);
    if (!Files.isDirectory(folder)) {
      throw new IllegalStateException(
          "There is no folder " + folder + ". Run cluster/programs.sh " + name);
    }
    return folder;
  }

  private static Path folder() {
    String given = System.getenv("MANDALA_PROGRAMS");
    if (given != null && !given.isBlank()) {
      return Path.of(given);
    }
    return cache().resolve("bin");
  }

  private static Path cache() {
    String given = System.getenv("MANDALA_CACHE");
    if (given != null && !given.isBlank()) {
      return Path.of(given);
    }
    String xdg = System.getenv("XDG_CACHE_HOME");
    Path base =
        xdg != null && !xdg.isBlank()
            ? Path.of(xdg)
            : Path.of(System.getProperty("user.home"), ".cache");
    return base.resolve("mandala");
  }
}
