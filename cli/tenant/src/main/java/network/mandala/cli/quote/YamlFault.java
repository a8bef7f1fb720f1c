package network.mandala.cli.quote;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Says where and why YAML is wrong, in words for who wrote it. Pure. */
final class YamlFault {
  /** A part of the parser's message, and what it means. The first that fits counts. */
  private static final List<Map.Entry<String, String>> CAUSES =
      List.of(
          Map.entry("(TAB)", "a tab cannot indent; use spaces"),
          Map.entry(
              "mapping values are not allowed",
              "this colon needs quotes around its value, or the line is indented too far"),
          Map.entry(
              "could not find expected ':'",
              "the name before this place lacks its colon and a space"),
          Map.entry(
              "expected <block end>",
              "this is not indented like the lines beside it, or follows a closing quote"),
          Map.entry("unexpected end of stream", "a quote is never closed"),
          Map.entry("expected ',' or", "a comma or a closing bracket is missing"),
          Map.entry(
              "cannot start any token", "a value that begins with this character needs quotes"),
          Map.entry("unknown escape", "between double quotes, a backslash is written twice"));

  private YamlFault() {}

  /** Completes "FILE is not YAML". */
  static String of(JsonProcessingException fault) {
    if (fault.getCause() instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
      var cause =
          CAUSES.stream()
              .filter(known -> marked.getProblem().contains(known.getKey()))
              .map(Map.Entry::getValue)
              .findFirst();
      return place(marked.getProblemMark().getLine() + 1, marked.getProblemMark().getColumn() + 1)
          + cause.orElse(marked.getProblem());
    }
    var at = fault.getLocation();
    return (at == null ? ": " : place(at.getLineNr(), at.getColumnNr()))
        + fault.getOriginalMessage().lines().findFirst().orElse("unreadable");
  }

  private static String place(int line, int column) {
    return " in line %d, column %d: ".formatted(line, column);
  }
}
