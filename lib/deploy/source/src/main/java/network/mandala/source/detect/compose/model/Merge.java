package network.mandala.source.detect.compose.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.http.Json;

/** Lays one definition in its long form over another, as files and {@code extends} do. */
final class Merge {
  private static final Set<String> REPLACED = Set.of("command", "entrypoint", "test");

  /** In these, a name without a value replaces one that has a value. */
  private static final Set<String> VALUES = Set.of("environment", "args", "labels", "annotations");

  private Merge() {}

  /** Changes and returns {@code base}. */
  static ObjectNode over(ObjectNode base, JsonNode other) {
    other.forEachEntry((key, value) -> base.set(key, merged(key, base.path(key), value)));
    return base;
  }

  private static JsonNode merged(String key, JsonNode base, JsonNode other) {
    if (base instanceof ObjectNode entries && other instanceof ObjectNode others) {
      if (key.equals("logging") && hasOtherDriver(base, other)) {
        return other;
      }
      return VALUES.contains(key) ? entries.setAll(others) : over(entries, others);
    }
    if (REPLACED.contains(key) && !base.isObject()) {
      return other;
    }
    if (base instanceof ArrayNode entries && other instanceof ArrayNode others) {
      return entries.addAll(others);
    }
    return other.isNull() && !base.isMissingNode() ? base : other;
  }

  private static boolean hasOtherDriver(JsonNode base, JsonNode other) {
    return base.has("driver")
        && other.has("driver")
        && !base.get("driver").equals(other.get("driver"));
  }

  /** Removes what the tags !reset and !override of a later definition name. */
  static void remove(JsonNode base, List<String> keys) {
    var holder = base;
    for (var key : keys.subList(0, keys.size() - 1)) {
      holder = holder.path(key);
    }
    if (holder instanceof ObjectNode mapping) {
      mapping.remove(keys.getLast());
    }
  }

  /**
   * Of the entries of a service's list that mean the same thing, the last takes the first's place.
   */
  static void keepUnique(ObjectNode service) {
    for (var field : service.properties()) {
      if (field.getValue().isArray()
          && !field.getKey().matches("command|entrypoint|\\w+_(start|stop)")) {
        var entries = new LinkedHashMap<String, JsonNode>();
        field.getValue().forEach(entry -> entries.put(identity(field.getKey(), entry), entry));
        field.setValue(Json.array().addAll(entries.values()));
      }
    }
  }

  private static String identity(String key, JsonNode entry) {
    return switch (key) {
      case "volumes" -> entry.path("target").asText();
      case "configs" -> entry.path("target").asText("/" + entry.path("source").asText());
      case "secrets" ->
          entry.path("target").asText("/run/secrets/" + entry.path("source").asText());
      case "env_file" -> entry.path("path").asText();
      case "ports" ->
          Stream.of("host_ip", "published", "target", "protocol")
              .map(part -> entry.path(part).asText())
              .collect(Collectors.joining(" "));
      default -> entry.toString();
    };
  }
}
