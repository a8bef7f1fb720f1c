package network.mandala.source.detect.compose.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.source.YamlTree;

/** Every key of the Compose specification, and what becomes of it. */
public final class ComposeKeys {
  private static final List<Rule> RULES = Rule.load(ComposeKeys.class, "keys.txt");
  private static final Map<String, Rule> BY_KEY =
      RULES.stream()
          .flatMap(rule -> rule.keys().stream().map(key -> Map.entry(key, rule)))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  /** The keys whose mappings have keys of the specification, and not a person's own. */
  private static final Set<String> SECTIONS =
      BY_KEY.keySet().stream()
          .flatMap(
              key ->
                  IntStream.range(0, key.length())
                      .filter(at -> key.charAt(at) == '.')
                      .mapToObj(at -> key.substring(0, at + 1)))
          .collect(Collectors.toUnmodifiableSet());

  /**
   * A key in a file.
   *
   * @param key as the table has it, with a star for a name
   * @param steps as the file has them
   */
  private record Use(String key, List<String> steps, JsonNode value) {}

  private ComposeKeys() {}

  public static List<Rule> rules() {
    return RULES;
  }

  static List<Problem> unknownIn(JsonNode project) {
    return uses(project, "", List.of())
        .filter(use -> !BY_KEY.containsKey(use.key()))
        .map(
            use ->
                new Problem(
                    "",
                    String.join(".", use.steps()).replaceFirst("^services\\.", ""),
                    "Compose has no such key. Correct its spelling or its indentation."))
        .toList();
  }

  /**
   * The keys of one definition that cannot have their effect here.
   *
   * @param section where the file defines it, such as services or volumes
   * @param service that it is a problem of
   */
  public static List<Problem> obstaclesIn(String section, JsonNode definition, String service) {
    var prefix = section.equals("services") ? "" : section + ".";
    return uses(definition, section + ".*.", List.of())
        .filter(use -> BY_KEY.containsKey(use.key()) && isSet(use.value()))
        .filter(
            use ->
                YamlTree.entries(use.value()).stream()
                    .flatMap(ComposeKeys::texts)
                    .anyMatch(BY_KEY.get(use.key())::stops))
        .map(
            use ->
                new Problem(
                    service, prefix + String.join(".", use.steps()), BY_KEY.get(use.key()).text()))
        .toList();
  }

  private static boolean isSet(JsonNode value) {
    return value.isContainerNode() ? !value.isEmpty() : !value.asText("").matches("|false|no|off");
  }

  /** A mapping counts as entries of the form NAME=VALUE. */
  private static Stream<String> texts(JsonNode value) {
    return value.isObject()
        ? value.propertyStream().map(entry -> entry.getKey() + "=" + entry.getValue().asText())
        : Stream.of(value.asText());
  }

  private static Stream<Use> uses(JsonNode node, String section, List<String> steps) {
    if (node.isArray()) {
      return node.valueStream().flatMap(entry -> uses(entry, section, steps));
    }
    if (!section.isEmpty() && !SECTIONS.contains(section)) {
      return Stream.empty();
    }
    boolean hasNames = SECTIONS.contains(section + "*.");
    return node.propertyStream()
        .filter(entry -> hasNames || !entry.getKey().startsWith("x-"))
        .flatMap(
            entry -> {
              var key = section + (hasNames ? "*" : entry.getKey());
              var inner = Stream.concat(steps.stream(), Stream.of(shown(entry.getKey()))).toList();
              return Stream.concat(
                  hasNames ? Stream.empty() : Stream.of(new Use(key, inner, entry.getValue())),
                  uses(entry.getValue(), key + ".", inner));
            });
  }

  /** A wrong indentation can turn a password into a key, so only plain names are repeated. */
  static String shown(String key) {
    return key.matches("[\\w.-]{1,63}") ? key : "(a key with other signs than letters and digits)";
  }
}
