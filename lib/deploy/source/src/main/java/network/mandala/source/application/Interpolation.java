package network.mandala.source.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.mandala.http.Json;

/**
 * Compose's $NAME and ${NAME:-default}.
 *
 * @param unset gives the text for a variable without a value or default, and whether the file
 *     insists on it
 */
record Interpolation(
    Function<String, Optional<String>> values, BiFunction<String, Boolean, String> unset) {
  private static final Pattern START =
      Pattern.compile("\\$(?:\\$|([A-Za-z_]\\w*+)|\\{([A-Za-z_]\\w*+)(:?[-?+]|(?=})))");
  private static final int LONGEST = 32_768;
  private static final int DEEPEST = 20;

  JsonNode apply(JsonNode node) {
    if (node.isArray()) {
      return Json.array().addAll(node.valueStream().map(this::apply).toList());
    }
    if (node.isObject()) {
      var object = Json.object();
      node.forEachEntry((name, value) -> object.set(name, apply(value)));
      return object;
    }
    return node.isTextual() ? TextNode.valueOf(apply(node.asText())) : node;
  }

  String apply(String text) {
    var result = new StringBuilder();
    var found = START.matcher(text);
    int end = 0;
    while (result.length() <= LONGEST && found.find(end)) {
      result.append(text, end, found.start());
      end = found.end();
      if (found.group(2) == null) {
        result.append(found.group(1) == null ? "$" : value(found.group(1), "", ""));
      } else {
        int close = closingBrace(text, end, found.group(2));
        result.append(value(found.group(2), found.group(3), text.substring(end, close)));
        end = close + 1;
      }
    }
    if (result.length() + text.length() - end > LONGEST) {
      throw Application.refusal(
          "A value of the Compose file has more than %d characters, which is the limit.", LONGEST);
    }
    return result + text.substring(end);
  }

  private String value(String name, String operator, String word) {
    var value = values.apply(name).filter(text -> !operator.matches(":[-+]") || !text.isEmpty());
    return switch (operator.replace(":", "")) {
      case "-" -> value.orElseGet(() -> apply(word));
      case "+" -> value.isPresent() ? apply(word) : "";
      default -> value.orElseGet(() -> unset.apply(name, operator.endsWith("?")));
    };
  }

  private static int closingBrace(String text, int from, String name) {
    int depth = 1;
    for (int at = from; at < text.length() && depth <= DEEPEST; at++) {
      depth += text.charAt(at) == '{' ? 1 : text.charAt(at) == '}' ? -1 : 0;
      if (depth == 0) {
        return at;
      }
    }
    throw Application.refusal(
        "${%s in the Compose file has no closing brace within %d levels.", name, DEEPEST);
  }
}
