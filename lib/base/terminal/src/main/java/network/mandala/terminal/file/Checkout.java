package network.mandala.terminal.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.terminal.Failure;

/**
 * The repository or unpacked package that this command line was started from, and its cache.
 *
 * @param root the repository or the package
 * @param cache what is built once and used by every checkout of this user: programs, images, logs
 */
public record Checkout(Path root, Path cache) {
  /** The system property in which the launcher names the repository. */
  private static final String HOME = "mandala.home";

  /**
   * Fails when the command line was started without a checkout: these commands need its scripts.
   */
  public static Checkout find() {
    return of(System.getProperty(HOME), System.getenv());
  }

  static Checkout of(String home, Map<String, String> environment) {
    if (home == null || !Files.isDirectory(Path.of(home, "cluster"))) {
      throw new Failure(
          "this command needs a checkout of Mandala or its full package: run it as ./mandala in that folder");
    }
    return new Checkout(Path.of(home), cacheOf(environment));
  }

  /** Where the scripts of a checkout keep what they make. */
  public static Path cacheOf(Map<String, String> environment) {
    var caches =
        Optional.ofNullable(environment.get("XDG_CACHE_HOME"))
            .map(Path::of)
            .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"));
    return Optional.ofNullable(environment.get("MANDALA_CACHE"))
        .map(Path::of)
        .orElse(caches.resolve("mandala"));
  }

  public Path logs() {
    return cache.resolve("logs");
  }

  /** The upstream programs that the local cluster is made of. */
  public Path programs() {
    return cache.resolve("bin");
  }

  /** A package has Mandala's images instead of its source. */
  public boolean isPackage() {
    return Files.exists(packagedImages().resolve("index.json"));
  }

  public Path packagedImages() {
    return root.resolve("images");
  }

  /** A program of the package or the cache, else the one of that name on the search path. */
  public String program(String name) {
    return Stream.of(root.resolve("tools"), programs())
        .map(folder -> folder.resolve(name))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst()
        .orElse(name);
  }
}
