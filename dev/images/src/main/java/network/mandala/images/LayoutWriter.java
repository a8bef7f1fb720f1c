package network.mandala.images;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Puts layers on a base image, as a folder in the OCI image layout. */
final class LayoutWriter {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

  private LayoutWriter() {}

  /**
   * @param environment of the program, beside what every one of our images sets
   */
  static void write(
      BaseImage base,
      List<Layer> layers,
      Map<String, String> environment,
      String reference,
      Path folder)
      throws IOException {
    var config = JSON.writeValueAsBytes(config(base.config(), layers, environment));
    var descriptors = new ArrayList<Object>(base.layers());
    layers.forEach(layer -> descriptors.add(layer.descriptor()));
    var manifest =
        JSON.writeValueAsBytes(
            Map.of(
                "schemaVersion",
                2,
                "mediaType",
                MANIFEST,
                "config",
                descriptor("application/vnd.oci.image.config.v1+json", config),
                "layers",
                descriptors));
    var listed = new TreeMap<String, Object>(descriptor(MANIFEST, manifest));
    listed.put("annotations", Map.of("io.containerd.image.name", reference));
    Files.createDirectories(folder.resolve("blobs/sha256"));
    JSON.writeValue(folder.resolve("oci-layout").toFile(), Map.of("imageLayoutVersion", "1.0.0"));
    JSON.writeValue(
        folder.resolve("index.json").toFile(),
        Map.of("schemaVersion", 2, "manifests", List.of(listed)));
    Files.write(folder.resolve(blob(Layer.digest(manifest))), manifest);
    Files.write(folder.resolve(blob(Layer.digest(config))), config);
    for (var layer : base.layers()) {
      copy(base.blob(layer), folder, layer.get("digest").asText());
    }
    for (var layer : layers) {
      copy(layer.file(), folder, layer.digest());
    }
  }

  /** An image may have one layer several times. */
  private static void copy(Path layer, Path folder, String digest) throws IOException {
    Files.copy(layer, folder.resolve(blob(digest)), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Where a layout keeps what has this digest. */
  static String blob(String digest) {
    return "blobs/" + digest.replace(':', '/');
  }

  private static Map<String, Object> descriptor(String mediaType, byte[] content) {
    return Map.of("mediaType", mediaType, "digest", Layer.digest(content), "size", content.length);
  }

  private static JsonNode config(JsonNode base, List<Layer> layers, Map<String, String> environment)
      throws JsonProcessingException {
    var image = JSON.createObjectNode();
    for (var name : List.of("architecture", "variant", "os")) {
      if (base.has(name)) {
        image.set(name, base.get(name));
      }
    }
    image.put("created", "1970-01-01T00:00:00Z");
    var config =
        base.path("config") instanceof ObjectNode given
            ? given.deepCopy()
            : JSON.createObjectNode();
    config.put("User", "65532:65532");
    config.put("WorkingDir", Program.HOME);
    config.set("Entrypoint", JSON.valueToTree(List.of(Program.JAVA, "@" + Program.ARGUMENTS)));
    config.remove("Cmd");
    config.set("Env", JSON.valueToTree(environment(config.path("Env"), environment)));
    image.set("config", config);
    var contents = JSON.createArrayNode();
    base.at("/rootfs/diff_ids").forEach(contents::add);
    layers.forEach(layer -> contents.add(layer.contentDigest()));
    image.set("rootfs", JSON.createObjectNode().put("type", "layers").set("diff_ids", contents));
    return image;
  }

  private static List<String> environment(JsonNode base, Map<String, String> program) {
    var all = new TreeMap<String, String>();
    for (var variable : base) {
      var parts = variable.asText().split("=", 2);
      all.put(parts[0], parts[parts.length - 1]);
    }
    // Two arenas: the C library would keep memory for each of the many threads.
    all.put("MALLOC_ARENA_MAX", "2");
    all.put("JAVA_HOME", "/opt/java");
    all.put("LANG", "C.UTF-8");
    all.putAll(program);
    return all.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue()).toList();
  }
}
