package network.mandala.text;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Variables from a file, as dotenv reads them: {@code NAME=VALUE}, with {@code export} in front or
 * without. A value in quotes may have several lines; between double quotes {@code \n} is a new
 * line. Without quotes, a {@code #} after a space begins a comment. Nothing else in a value is
 * replaced. A message never repeats a line: it may be a secret.
 */
public final class Dotenv {
  private static final Pattern NAME =
      Pattern.compile("\\s*(?:export\\s+)?([A-Za-z_][A-Za-z0-9_]*)[ \\t]*=[ \\t]*");
  private static final Pattern EMPTY = Pattern.compile("[ \\t]*(?:#.*)?(?:\\R|$)");
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?:\"([^\"\\\\]*+(?:\\\\[\\s\\S][^\"\\\\]*+)*+)\"|'([^']*+)'|`([^`]*+)`)[ \\t]*(?:#.*)?(?:\\R|$)");
  private static final Pattern PLAIN = Pattern.compile("(.*?)(?:[ \\t]+#.*)?[ \\t]*(?:\\R|$)");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private Dotenv() {}

  public static Map<String, String> parse(String text, String name) throws Unreadable {
    var variables = new LinkedHashMap<String, String>();
    int at = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? 1 : 0;
    while (at < text.length()) {
      var empty = matcher(EMPTY, text, at);
      if (empty.lookingAt()) {
        at = empty.end();
        continue;
      }
      var variable = matcher(NAME, text, at);
      if (!variable.lookingAt()) {
        throw new Unreadable(
            "line %d of %s is not a variable: write NAME=VALUE, with a name of letters, digits and _"
                .formatted(text.substring(0, at).lines().count() + 1, name));
      }
      var value = value(text, variable.end());
      variables.put(variable.group(1), value.text());
      at = value.end();
    }
    return variables;
  }

  /**
   * @param end where the next line begins
   */
  private record Value(String text, int end) {}

  private static Value value(String text, int at) {
    var quoted = matcher(QUOTED, text, at);
    if (quoted.lookingAt()) {
      var value =
          quoted.group(1) != null
              ? ESCAPE.matcher(quoted.group(1)).replaceAll(Dotenv::unescaped)
              : quoted.group(2) != null ? quoted.group(2) : quoted.group(3);
      return new Value(value, quoted.end());
    }
    var plain = matcher(PLAIN, text, at);
    if (!plain.lookingAt()) {
      throw new IllegalStateException("any line is a value");
    }
    boolean isComment = text.startsWith("#", at) && text.charAt(at - 1) != '=';
    return new Value(isComment ? "" : plain.group(1), plain.end());
  }

  private static String unescaped(MatchResult escape) {
    return Matcher.quoteReplacement(
        switch (escape.group(1)) {
          case "n" -> "\n";
          case "r" -> "\r";
          case "t" -> "\t";
          case "\"", "\\" -> escape.group(1);
          default -> escape.group();
        });
  }

  private static Matcher matcher(Pattern pattern, String text, int from) {
    return pattern.matcher(text).region(from, text.length()).useAnchoringBounds(false);
  }

  /** A line of the text is not a variable. */
  public static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1;

    private Unreadable(String message) {
      super(message);
    }
  }
}
