package network.mandala.bridge.v2;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads a query string. */
final class Parameters<T> extends Input<T> {
  private static final int MOST = 20;

  private final Map<String, String> given = new LinkedHashMap<>();

  /** The query of a route that takes no parameters, or only those of a {@link Page}. */
  record None() {}

  /**
   * @param search with its question mark, percent-encoded; empty if there is none
   */
  Parameters(Class<T> record, String search) {
    super(record, "");
    if (search.length() > 1) {
      for (var pair : search.substring(1).split("&", MOST + 1)) {
        add(pair);
      }
    }
  }

  private void add(String pair) {
    try {
      int end = pair.indexOf('=');
      var name = decoded(end < 0 ? pair : pair.substring(0, end));
      var value = end < 0 ? "" : decoded(pair.substring(end + 1));
      if (given.size() >= MOST) {
        wrong("query", "must have at most " + MOST + " parameters");
      } else if (given.put(name, value) != null) {
        wrong(Problem.shortened(name), "appears more than once");
      }
    } catch (IllegalArgumentException e) {
      wrong("query", "is not percent-encoded");
    }
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  @Override
  Stream<String> givenNames() {
    return given.keySet().stream();
  }

  @Override
  Object valueOf(Member member) {
    var name = member.name();
    var text = given.getOrDefault(name, member.defaultValue().orElse(null));
    if (text == null) {
      return null;
    }
    return switch (member.type().getSimpleName()) {
      case "String" -> text;
      case "int" -> number(name, text, member.min().orElseThrow(), member.max().orElseThrow());
      case "Instant" -> time(name, text);
      case "boolean" -> isOneOf(name, text, List.of("true", "false")) && text.equals("true");
      default -> isOneOf(name, text, member.words()) ? member.constant(text).orElseThrow() : null;
    };
  }

  private int number(String name, String text, long least, long most) {
    try {
      int number = Integer.parseInt(text);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    wrong(name, "must be a number from " + least + " to " + most);
    return 0;
  }

  /** RFC 3339, in UTC. */
  private Instant time(String name, String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      wrong(name, "must be a time such as 2026-01-31T12:00:00Z");
      return null;
    }
  }

  private boolean isOneOf(String name, String text, List<String> words) {
    if (!words.contains(text)) {
      wrong(name, oneOf(words));
    }
    return words.contains(text);
  }
}
