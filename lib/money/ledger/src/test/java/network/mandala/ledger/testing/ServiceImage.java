package network.mandala.ledger.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The root file system of an image of {@code cluster/services}, unpacked once into the cache: tests
 * run the same program as the cluster. Where there is no image, {@code cluster/service-images.sh}
 * makes it.
 */
public final class ServiceImage {
  private static final Pattern DIGEST = Pattern.compile("\"sha256:([0-9a-f]{64})\"");
  private static final String LAYERS = "\"layers\":";

  private ServiceImage() {}

  /**
   * The folder that looks like the container's.
   *
   * @param name of the recipe, such as llama
   */
  public static Path root(String name) {
    var images = cache().resolve("images");
    try {
      Files.createDirectories(images);
      try (var lock =
              FileChannel.open(
                  images.resolve("." + name + "-root.lock"),
                  StandardOpenOption.CREATE,
                  StandardOpenOption.WRITE);
          var held = lock.lock()) {
        var layout = layout(images, name);
        var root = cache().resolve(name + "-root").resolve(layout.getFileName().toString());
        if (!held.isValid() || !Files.exists(root)) {
          unpack(layout, root);
        }
        return root;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether somebody has made it already; some take minutes. */
  public static boolean isMade(String name) {
    return Files.exists(link(cache().resolve("images"), name));
  }

  private static Path link(Path images, String name) {
    return images.resolve("service-" + name);
  }

  /** The folder that the link names: its name tells the version. */
  private static Path layout(Path images, String name) throws IOException {
    var link = link(images, name);
    if (!Files.exists(link)) {
      run(List.of("bash", checkout().resolve("cluster/service-images.sh").toString(), name));
    }
    return link.toRealPath();
  }

  private static void unpack(Path layout, Path root) throws IOException {
    Files.createDirectories(root.getParent());
    var work = Files.createTempDirectory(root.getParent(), ".unpack-");
    try {
      var unpacked = Files.createDirectory(work.resolve("root"));
      for (var layer : layers(layout)) {
        run(
            List.of(
                "tar",
                "-xzf",
                layer.toString(),
                "-C",
                unpacked.toString(),
                "--numeric-owner",
                "--exclude=./dev/*"));
      }
      Files.move(unpacked, root);
    } finally {
      run(List.of("rm", "-rf", work.toString()));
    }
  }

  /** The layers of the only image, the lowest first. */
  private static List<Path> layers(Path layout) throws IOException {
    var blobs = layout.resolve("blobs/sha256");
    var index = Files.readString(layout.resolve("index.json"));
    var manifest = Files.readString(blobs.resolve(digests(index).getFirst()));
    return digests(manifest.substring(manifest.indexOf(LAYERS))).stream()
        .map(blobs::resolve)
        .toList();
  }

  private static List<String> digests(String json) {
    var found = new ArrayList<String>();
    var matcher = DIGEST.matcher(json);
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }

  static void run(List<String> command) throws IOException {
    var process = new ProcessBuilder(command).inheritIO().start();
    try {
      int status = process.waitFor();
      if (status != 0) {
        throw new IllegalStateException(
            String.join(" ", command) + " ended with exit code " + status);
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + command.getFirst() + " ran", e);
    }
  }

  static Path checkout() {
    var folder = Path.of("").toAbsolutePath();
    while (folder != null && !Files.isDirectory(folder.resolve("cluster"))) {
      folder = folder.getParent();
    }
    if (folder == null) {
      throw new IllegalStateException(
          "there is no such image in the cache: run cluster/service-images.sh");
    }
    return folder;
  }

  /** The project's folder on this machine for what is made or fetched once. */
  public static Path cache() {
    var given = System.getenv("MANDALA_CACHE");
    if (given != null && !given.isBlank()) {
      return Path.of(given);
    }
    var xdg = System.getenv("XDG_CACHE_HOME");
    var base =
        xdg != null && !xdg.isBlank()
            ? Path.of(xdg)
            : Path.of(System.getProperty("user.home"), ".cache");
    return base.resolve("mandala");
  }
}
