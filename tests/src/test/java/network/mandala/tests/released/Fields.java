package network.mandala.tests.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Compares JSON documents by the paths of their values, such as {@code .volumes[data].name}. */
final class Fields {
  private Fields() {}

  /** Returns the values of the first document that the second lacks or has changed. */
  static List<String> lost(JsonNode before, JsonNode after) {
    var now = of(after);
    return of(before).entrySet().stream()
        .filter(field -> !field.getValue().equals(now.get(field.getKey())))
        .map(field -> field + " is now " + now.get(field.getKey()))
        .toList();
  }

  /** Returns the paths whose values were added, changed or removed, or have another order. */
  static List<String> changed(JsonNode before, JsonNode after) {
    var was = of(before);
    var now = of(after);
    var wasNamed =
        was.keySet().stream()
            .filter(path -> path.endsWith("].name") && now.containsKey(path))
            .toList();
    var nowNamed = now.keySet().stream().filter(wasNamed::contains).toList();
    return Stream.concat(was.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(
            path ->
                !Objects.equals(was.get(path), now.get(path))
                    || wasNamed.indexOf(path) != nowNamed.indexOf(path))
        .toList();
  }

  private static Map<String, String> of(JsonNode document) {
    var fields = new LinkedHashMap<String, String>();
    collect("", document, fields);
    return fields;
  }

  /** The elements of a list go by their names if those differ, so a new one moves no other. */
  private static void collect(String path, JsonNode node, Map<String, String> fields) {
    if (node.isObject()) {
      node.propertyStream()
          .sorted(Map.Entry.comparingByKey())
          .forEach(field -> collect(path + "." + field.getKey(), field.getValue(), fields));
    } else if (node.isArray()) {
      var names = node.valueStream().map(element -> element.path("name").asText()).toList();
      boolean named = !names.contains("") && names.stream().distinct().count() == names.size();
      for (int i = 0; i < node.size(); i++) {
        collect(path + "[" + (named ? names.get(i) : i) + "]", node.get(i), fields);
      }
    } else if (node.isNumber()) {
      fields.put(path, node.decimalValue().stripTrailingZeros().toPlainString());
    } else if (!node.isNull() && !node.isMissingNode()) {
      fields.put(path, node.asText());
    }
  }
}
