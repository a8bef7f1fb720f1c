package network.mandala.bridge.v2;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Reads a query string into a record, and reports all errors at once. */
final class Parameters<T> {
  private static final int MOST = 20;

  private final Class<T> record;
  private final Map<String, String> given = new LinkedHashMap<>();
  private final TreeSet<String> asked = new TreeSet<>();
  private final Map<String, String> errors = new LinkedHashMap<>();

  /** The query of a route that takes no parameters, or only those of a {@link Page}. */
  record None() {}

  /**
   * @param search with its question mark, percent-encoded; empty if there is none
   */
  Parameters(Class<T> record, String search) {
    this.record = record;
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
        errors.put("query", "must have at most " + MOST + " parameters");
      } else if (given.put(name, value) != null) {
        errors.put(Fields.shortened(name), "appears more than once");
      }
    } catch (IllegalArgumentException e) {
      errors.put("query", "is not percent-encoded");
    }
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  T read() {
    var query = collect();
    failIfAnythingIsWrong();
    return query;
  }

  /** Reads without failing, for a caller that checks more. */
  T collect() {
    return collect(record);
  }

  <R> R collect(Class<R> part) {
    return Member.construct(part, this::read);
  }

  private Object read(Member member) {
    var name = member.name();
    asked.add(name);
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
    errors.put(name, "must be a number from " + least + " to " + most);
    return 0;
  }

  /** RFC 3339, in UTC. */
  private Instant time(String name, String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      errors.put(name, "must be a time such as 2026-01-31T12:00:00Z");
      return null;
    }
  }

  private boolean isOneOf(String name, String text, List<String> words) {
    if (!words.contains(text)) {
      errors.put(name, Fields.oneOf(words));
    }
    return words.contains(text);
  }

  void wrong(String name, String what) {
    errors.put(name, what);
  }

  /**
   * @throws network.mandala.runtime.http.Refusal 400 with everything that is wrong
   */
  void failIfAnythingIsWrong() {
    for (var name : given.keySet()) {
      if (!asked.contains(name)) {
        errors.put(
            Fields.shortened(name),
            asked.isEmpty() ? "is unknown" : "is unknown; allowed: " + String.join(", ", asked));
      }
    }
    if (!errors.isEmpty()) {
      throw Problem.of(ProblemType.INVALID_REQUEST, Fields.words(errors), errors);
    }
  }
}
