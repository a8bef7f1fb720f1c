package network.mandala.operator.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * An image of the cache, as a container sees it.
 *
 * @param files each path, with the target of a link, the text of /etc/passwd, or else nothing
 */
record BuiltImage(JsonNode config, Map<String, String> files) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String USERS = "/etc/passwd";
  private static final String WHITEOUT = "/.wh.";
  private static final int NOBODY = 65534;

  /**
   * Makes it unless the cache has it from the present recipe.
   *
   * @param name such as service-redis or language-node-22
   */
  static BuiltImage make(String name) throws IOException {
    var parts = name.split("-", 2);
    var script = new ProcessBuilder("../cluster/" + parts[0] + "-images.sh", parts[1]);
    var process = script.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();

    var home = System.getProperty("user.home");
    var caches = System.getenv().getOrDefault("XDG_CACHE_HOME", home + "/.cache");
    var cache = System.getenv().getOrDefault("MANDALA_CACHE", caches + "/mandala");
    return load(Path.of(cache, "images", name));
  }

  private static BuiltImage load(Path layout) throws IOException {
    var index = JSON.readTree(layout.resolve("index.json").toFile());
    var manifest = JSON.readTree(blob(layout, index.at("/manifests/0")).toFile());
    var files = new HashMap<String, String>();
    for (var layer : manifest.get("layers")) {
      apply(blob(layout, layer), files);
    }
    var config = JSON.readTree(blob(layout, manifest.get("config")).toFile());
    return new BuiltImage(config.get("config"), files);
  }

  private static Path blob(Path layout, JsonNode descriptor) {
    return layout.resolve("blobs").resolve(descriptor.get("digest").asText().replace(':', '/'));
  }

  private static void apply(Path layer, Map<String, String> files) throws IOException {
    try (var tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(layer)))) {
      for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        var path = Path.of("/", entry.getName()).normalize().toString();
        if (path.contains(WHITEOUT)) {
          var hidden = path.replace(WHITEOUT, "/");
          files.keySet().removeIf(file -> file.equals(hidden) || file.startsWith(hidden + "/"));
        } else {
          files.put(
              path,
              path.equals(USERS) ? new String(tar.readAllBytes(), UTF_8) : entry.getLinkName());
        }
      }
    }
  }

  /** Those that no Debian has by itself. */
  Map<String, Integer> users() {
    return files
        .get(USERS)
        .lines()
        .map(line -> line.split(":", -1))
        .map(fields -> Map.entry(fields[0], Integer.valueOf(fields[2])))
        .filter(user -> user.getValue() >= 100 && user.getValue() != NOBODY)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  Map<String, String> variables() {
    return config
        .path("Env")
        .valueStream()
        .map(variable -> variable.asText().split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }
}
