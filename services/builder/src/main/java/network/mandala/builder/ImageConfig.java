package network.mandala.builder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.http.Json;

/** Derives an image's OCI configuration from that of its base. The same input gives the same. */
final class ImageConfig {
  private static final String CREATED = Instant.EPOCH.toString();
  private static final String PATH = "PATH";
  private static final String USUAL_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The rest of a base's configuration tells how it was built. */
  private static final List<String> INHERITED =
      List.of("architecture", "variant", "os", "config", "rootfs", "history");

  private ImageConfig() {}

  static ObjectNode of(ObjectNode base, ImageContent content) {
    var image = Json.object().put("created", CREATED);
    INHERITED.stream()
        .filter(base::hasNonNull)
        .forEach(name -> image.set(name, base.get(name).deepCopy()));
    configure(image.withObjectProperty("config"), content);
    var layers = image.withObjectProperty("rootfs").withArrayProperty("diff_ids");
    content.layers().forEach(layer -> layers.add(layer.content().value()));
    // Tools expect an entry for each layer, and some bases have no history.
    var history = image.withArrayProperty("history");
    long described = history.valueStream().filter(ImageConfig::hasLayer).count();
    for (long layer = described; layer < layers.size(); layer++) {
      history.addObject().put("created", CREATED).put("created_by", "mandala-builder");
    }
    return image;
  }

  private static boolean hasLayer(JsonNode historyEntry) {
    return !historyEntry.path("empty_layer").asBoolean();
  }

  private static void configure(ObjectNode process, ImageContent content) {
    process.put("User", LayerTree.OWNER);
    if (!content.workingDirectory().isEmpty()) {
      process.put("WorkingDir", content.workingDirectory());
    }
    if (!content.entrypoint().isEmpty()) {
      content.entrypoint().forEach(process.putArray("Entrypoint")::add);
      process.remove("Cmd");
    }
    var environment = environment(process.path("Env"), content);
    var variables = process.putArray("Env");
    environment.forEach((name, value) -> variables.add(name + "=" + value));
  }

  private static Map<String, String> environment(JsonNode ofBase, ImageContent content) {
    var all = new LinkedHashMap<String, String>();
    for (var variable : ofBase) {
      var parts = variable.asText().split("=", 2);
      all.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    all.putAll(new TreeMap<>(content.environment()));
    if (!content.path().isEmpty()) {
      all.put(PATH, String.join(":", content.path()) + ":" + all.getOrDefault(PATH, USUAL_PATH));
    }
    return all;
  }
}
