package network.mandala.source.detect.compose.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.source.YamlTree;

/**
 * Writes the short forms of a service out, and its paths from the top of the source.
 *
 * @param folder that the file's paths begin in
 */
record LongForm(String folder, String service, Consumer<Problem> problems) {
  private static final int MOST_OF_A_RANGE = 100;
  private static final Pattern PORT =
      Pattern.compile(
          "(?:(?:\\[?([\\da-fA-F.:]*?)]?:)?(\\d{0,5})(-\\d{1,5})?:)?(\\d{1,5})(?:-(\\d{1,5}))?(?:/((?i:tcp|udp|sctp)))?");

  ObjectNode of(ObjectNode definition) {
    var result = Json.object();
    definition.forEachEntry(
        (key, value) -> {
          // Only these two can be set back to the image's with null.
          if (!value.isNull() || key.matches("command|entrypoint")) {
            result.set(key, value.isNull() ? value : of(key, value));
          }
        });
    return result;
  }

  private JsonNode of(String key, JsonNode value) {
    return switch (key) {
      case "environment", "labels", "annotations", "sysctls" -> mapping(key, value);
      case "networks", "models" -> mapping(key, value);
      case "depends_on" -> dependencies(value);
      case "command", "entrypoint" -> value.isArray() ? value : words(key, value);
      case "build" -> build(value);
      case "ports" -> Json.array().addAll(list(key, value).stream().flatMap(this::ports).toList());
      case "volumes" -> each(list(key, value), this::volume);
      case "configs", "secrets" -> each(list(key, value), LongForm::reference);
      case "env_file" -> each(YamlTree.entries(value), this::envFile);
      case "label_file" ->
          each(YamlTree.entries(value), file -> TextNode.valueOf(path(file.asText())));
      case "tmpfs", "dns", "dns_search" -> each(YamlTree.entries(value), entry -> entry);
      case "extra_hosts" -> hosts(value);
      case "healthcheck" -> healthcheck(value);
      default -> value;
    };
  }

  private static JsonNode each(List<JsonNode> list, UnaryOperator<JsonNode> change) {
    return Json.array().addAll(list.stream().map(change).toList());
  }

  private List<JsonNode> list(String key, JsonNode value) {
    if (!value.isArray()) {
      problem(key, "It must be a list.");
    }
    return YamlTree.entries(value);
  }

  private ObjectNode mapping(String key, JsonNode node) {
    if (node instanceof ObjectNode mapping) {
      return mapping;
    }
    if (node.isTextual() || node.valueStream().anyMatch(entry -> !entry.isTextual())) {
      problem(key, "It must be a mapping, or a list of entries such as NAME=VALUE.");
    }
    var mapping = Json.object();
    node.valueStream()
        .filter(JsonNode::isTextual)
        .map(entry -> entry.asText().split("=", 2))
        .forEach(parts -> mapping.put(parts[0], parts.length == 2 ? parts[1] : null));
    return mapping;
  }

  private JsonNode dependencies(JsonNode node) {
    var all = mapping("depends_on", node);
    for (var entry : all.properties()) {
      if (!entry.getValue().isObject()) {
        entry.setValue(Json.object().put("condition", "service_started").put("required", "true"));
      }
    }
    return all;
  }

  private JsonNode words(String key, JsonNode command) {
    var split = ShellWords.split(command.asText());
    if (split.end() == ShellWords.End.AT_OPERATOR) {
      problem(
          key,
          "Compose starts no shell, and drops it from the first ; & | < or > on. Write it as sh -c '...'.");
    } else if (split.end() == ShellWords.End.IN_QUOTES || command.isObject()) {
      problem(key, "It must be a list, or a text in which every quote is closed.");
    }
    return Json.PLAIN.valueToTree(split.words());
  }

  private JsonNode build(JsonNode node) {
    var build =
        node instanceof ObjectNode given
            ? given.removeNulls()
            : Json.object().put("context", node.asText());
    if (build.has("context")) {
      build.put("context", path(build.path("context").asText()));
    }
    for (var key : List.of("args", "labels")) {
      build.optional(key).ifPresent(value -> build.set(key, mapping("build." + key, value)));
    }
    build
        .optional("secrets")
        .ifPresent(all -> build.set("secrets", each(YamlTree.entries(all), LongForm::reference)));
    return build;
  }

  private static JsonNode healthcheck(JsonNode node) {
    if (node instanceof ObjectNode check && check.path("test").isTextual()) {
      check.set("test", Json.array().add("CMD-SHELL").add(check.get("test")));
    }
    return node;
  }

  private static JsonNode hosts(JsonNode node) {
    var hosts = Json.array();
    node.forEachEntry(
        (name, value) ->
            YamlTree.entries(value).forEach(address -> hosts.add(name + "=" + address.asText())));
    if (node.isArray()) {
      node.forEach(entry -> hosts.add(entry.asText().replaceFirst("[:=]", "=")));
    }
    return hosts;
  }

  private Stream<JsonNode> ports(JsonNode node) {
    if (node instanceof ObjectNode given) {
      given.putIfAbsent("protocol", TextNode.valueOf("tcp"));
      return Stream.of(given);
    }
    var port = PORT.matcher(node.asText());
    if (node.asText().length() > MOST_OF_A_RANGE || !port.matches()) {
      problem(
          "ports",
          "An entry is no port such as 8080:80. If it names a variable, give that with {SECRET}.");
      return Stream.empty();
    }
    int first = Integer.parseInt(port.group(4));
    int last = port.group(5) == null ? first : Integer.parseInt(port.group(5));
    var published = Objects.requireNonNullElse(port.group(2), "");
    return IntStream.rangeClosed(0, Math.min(last - first, MOST_OF_A_RANGE))
        .mapToObj(
            offset ->
                Json.object()
                    .put("target", String.valueOf(first + offset))
                    .put(
                        "published",
                        last == first || published.isEmpty()
                            ? published + Objects.requireNonNullElse(port.group(3), "")
                            : String.valueOf(Integer.parseInt(published) + offset))
                    .put("host_ip", Objects.requireNonNullElse(port.group(1), ""))
                    .put(
                        "protocol",
                        Objects.requireNonNullElse(port.group(6), "tcp").toLowerCase(Locale.ROOT)));
  }

  private JsonNode volume(JsonNode node) {
    var volume = node instanceof ObjectNode given ? given : shortVolume(node.asText());
    var target = volume.path("target").asText();
    volume.put("target", ComposePaths.clean(target));
    return volume.path("type").asText().equals("bind")
        ? volume.put("source", path(volume.path("source").asText()))
        : volume;
  }

  private ObjectNode shortVolume(String text) {
    var parts = text.split("(?<!^[A-Za-z]):|(?<=^[A-Za-z]):(?![\\\\]|/.*:/)", -1);
    if (parts.length > 3 || List.of(parts).contains("")) {
      problem(
          "volumes",
          "An entry is no mount such as data:/data. If it names a variable, give that with {SECRET}.");
    }
    if (parts.length == 1) {
      return Json.object().put("type", "volume").put("target", parts[0]);
    }
    boolean isReadOnly = parts.length > 2 && List.of(parts[2].split(",")).contains("ro");
    return Json.object()
        .put("type", parts[0].matches("(?s)([./~\\\\]|\\w:).*") ? "bind" : "volume")
        .put("source", parts[0])
        .put("target", parts[1])
        .put("read_only", String.valueOf(isReadOnly));
  }

  private static JsonNode reference(JsonNode node) {
    return node.isObject() ? node : Json.object().put("source", node.asText());
  }

  private JsonNode envFile(JsonNode node) {
    var file = node instanceof ObjectNode given ? given : Json.object().put("path", node.asText());
    return file.put("path", path(file.path("path").asText()));
  }

  private String path(String path) {
    return ComposePaths.resolve(folder, path);
  }

  private void problem(String key, String text) {
    problems.accept(new Problem(service, key, text));
  }
}
