package network.mandala.source.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.source.SourceFiles;

/**
 * The services of a Compose file in the long form that {@code docker compose config} prints. Paths
 * are from the top of the source.
 */
record ComposeFile(SourceFiles files, Interpolation variables) {
  private static final int MOST_SERVICES = 100;
  private static final int LONGEST_CHAIN = 10;
  private static final Pattern WORD_PART =
      Pattern.compile(
          "(\\s++)|'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)|([^\\s'\"\\\\]++)",
          Pattern.DOTALL);

  /** With those of included files. */
  ObjectNode services(String path) {
    var services = Json.object();
    addServices(path, services, new HashSet<>());
    Application.requireFewVariables(
        services.valueStream().mapToInt(service -> service.path("environment").size()).sum(), path);
    return services;
  }

  private void addServices(String path, ObjectNode services, Set<String> seen) {
    if (!seen.add(path)) {
      return;
    }
    var file = YamlTree.read(files, path);
    if (seen.size() + services.size() + file.path("services").size() > MOST_SERVICES) {
      throw Application.refusal(
          "%s has more than %d services and included files, which is the limit.",
          path, MOST_SERVICES);
    }
    for (var include : file.path("include")) {
      YamlTree.entries(include.isObject() ? include.path("path") : include)
          .forEach(other -> addServices(beside(path, other.asText()), services, seen));
    }
    file.path("services")
        .forEachEntry((name, _) -> services.set(name, service(path, file, name, 0)));
  }

  private ObjectNode service(String path, JsonNode file, String name, int depth) {
    if (depth > LONGEST_CHAIN
        || !(variables.apply(file.path("services").path(name)) instanceof ObjectNode service)) {
      throw Application.refusal(
          "The service %s of %s is missing or empty, or extends itself.", name, path);
    }
    normalize(service, path);
    var base = service.remove("extends");
    if (base == null) {
      return service;
    }
    var other = base.has("file") ? beside(path, base.path("file").asText()) : path;
    var merged =
        service(
            other,
            other.equals(path) ? file : YamlTree.read(files, other),
            base.path("service").asText(base.asText()),
            depth + 1);
    service.forEachEntry(
        (key, value) -> {
          if (value instanceof ObjectNode entries
              && merged.get(key) instanceof ObjectNode inherited) {
            inherited.setAll(entries);
          } else if (value instanceof ArrayNode entries
              && merged.get(key) instanceof ArrayNode inherited
              && !key.matches("command|entrypoint")) {
            inherited.addAll(entries);
          } else {
            merged.set(key, value);
          }
        });
    return merged;
  }

  private static void normalize(ObjectNode service, String path) {
    for (var field : service.removeNulls().properties()) {
      var value = field.getValue();
      field.setValue(
          switch (field.getKey()) {
            case "environment", "labels", "depends_on" -> mapping(value);
            case "command", "entrypoint" -> value.isArray() ? value : words(value.asText());
            case "build" -> build(value, path);
            case "ports" -> each(value, ComposeFile::port);
            case "volumes" -> each(value, volume -> volume(volume, path));
            case "env_file" ->
                each(
                    value,
                    file ->
                        TextNode.valueOf(beside(path, file.path("path").asText(file.asText()))));
            default -> value;
          });
    }
  }

  private static JsonNode each(JsonNode list, UnaryOperator<JsonNode> change) {
    return Json.array().addAll(YamlTree.entries(list).stream().map(change).toList());
  }

  private static JsonNode mapping(JsonNode node) {
    if (node.isObject()) {
      return node;
    }
    var mapping = Json.object();
    for (var entry : node) {
      var parts = entry.asText().split("=", 2);
      mapping.put(parts[0], parts.length == 2 ? parts[1] : null);
    }
    return mapping;
  }

  private static JsonNode build(JsonNode node, String path) {
    var build =
        node instanceof ObjectNode given ? given : Json.object().put("context", node.asText());
    return build
        .put("context", beside(path, build.path("context").asText(".")))
        .put("dockerfile", build.path("dockerfile").asText("Dockerfile"))
        .set("args", mapping(build.path("args")));
  }

  /** Of a range, the first. */
  private static JsonNode port(JsonNode node) {
    if (node.isObject()) {
      return node;
    }
    var parts = List.of(node.asText().replaceAll("/\\w+$|-\\d+", "").split(":", -1)).reversed();
    return Json.object()
        .put("target", parts.getFirst())
        .put("published", parts.size() > 1 ? parts.get(1) : "")
        .put("host_ip", parts.size() > 2 ? parts.get(2) : "")
        .put("protocol", node.asText().endsWith("/udp") ? "udp" : "tcp");
  }

  private static JsonNode volume(JsonNode node, String path) {
    var parts = node.asText().split("(?<!^[A-Z]):", -1);
    var volume =
        node instanceof ObjectNode given
            ? given
            : parts.length == 1
                ? Json.object().put("type", "volume").put("target", parts[0])
                : Json.object()
                    .put("type", parts[0].matches("\\w[\\w.-]*") ? "volume" : "bind")
                    .put("source", parts[0])
                    .put("target", parts[1])
                    .put("read_only", parts.length > 2 && parts[2].contains("ro"));
    return volume.path("type").asText().equals("bind")
        ? volume.put("source", beside(path, volume.path("source").asText()))
        : volume;
  }

  private static JsonNode words(String command) {
    var words = Json.array();
    StringBuilder word = null;
    for (var part : WORD_PART.matcher(command + " ").results().toList()) {
      if (part.group(1) == null) {
        word =
            Objects.requireNonNullElseGet(word, StringBuilder::new)
                .append(
                    part.group(3) != null
                        ? part.group(3).replaceAll("(?s)\\\\(.)", "$1")
                        : Stream.of(part.group(2), part.group(4), part.group(5))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElseThrow());
      } else if (word != null) {
        words.add(word.toString());
        word = null;
      }
    }
    return words;
  }

  /** Whether a path of the result leaves the source. */
  static boolean isOutside(String path) {
    return path.matches("(?s)([/~]|\\w+:|git@|\\.\\.(/|$)).*");
  }

  private static String beside(String file, String path) {
    return isOutside(path) && !path.startsWith("..")
        ? path
        : Application.resolve(file + "/..", path);
  }
}
