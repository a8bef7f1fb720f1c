package network.mandala.source.detect.compose.model;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of an env file as Compose reads them. It differs from dotenv in its names, escapes and
 * comments, and it fills in variables unless a value is in single quotes.
 */
final class EnvFile {
  private static final String SPACE = "[ \\t\\x0B\\f\\r\\x85\\xA0]";
  private static final Pattern BETWEEN = Pattern.compile("(?:[\\s\\x85\\xA0]++|#[^\\n]*+)*+");
  private static final Pattern NAME =
      Pattern.compile(
          "(?:export%1$s++)?([\\p{L}\\p{N}_.\\[\\]-]++)%1$s*+(?:([=:])%1$s*+|\\n|\\z)"
              .formatted(SPACE));
  private static final Pattern VALUE =
      Pattern.compile(
          "\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|(?![\"'])([^\\n]*+)",
          Pattern.DOTALL);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(0\\d{0,3}|.)", Pattern.DOTALL);

  /**
   * @param value null if the line has only a name, which takes its value from the shell
   * @param isLiteral whether dollar signs in the value are text
   */
  record Line(int number, String name, String value, boolean isLiteral) {}

  /**
   * @param unreadableLine where reading stopped; 0 if it did not
   */
  record Lines(List<Line> all, int unreadableLine) {}

  private EnvFile() {}

  static Lines parse(String text) {
    var lines = new ArrayList<Line>();
    var matcher = BETWEEN.matcher(text);
    int number = 1;
    int counted = 0;
    int at = 0;
    while (matches(matcher, BETWEEN, at) && matcher.end() < text.length()) {
      at = matcher.end();
      number += (int) text.substring(counted, at).chars().filter(sign -> sign == '\n').count();
      counted = at;
      if (!matches(matcher, NAME, at)) {
        return new Lines(lines, number);
      }
      var name = matcher.group(1);
      if (matcher.group(2) == null) {
        lines.add(new Line(number, name, null, true));
      } else if (matches(matcher, VALUE, matcher.end())) {
        lines.add(new Line(number, name, value(matcher), matcher.group(2) != null));
      } else {
        return new Lines(lines, number);
      }
      at = matcher.end();
    }
    return new Lines(lines, 0);
  }

  /** With {@code format: raw}, everything after the equals sign is the value. */
  static Lines parseRaw(String text) {
    var lines = new ArrayList<Line>();
    int number = 0;
    for (var line : text.lines().map(String::stripLeading).toList()) {
      number++;
      if (!line.isEmpty() && !line.startsWith("#")) {
        var parts = line.split("=", 2);
        if (!parts[0].matches("\\S+")) {
          return new Lines(lines, number);
        }
        lines.add(new Line(number, parts[0], parts.length == 2 ? parts[1] : null, true));
      }
    }
    return new Lines(lines, 0);
  }

  private static boolean matches(Matcher matcher, Pattern pattern, int from) {
    return matcher.usePattern(pattern).region(from, matcher.regionEnd()).lookingAt();
  }

  private static String value(MatchResult value) {
    if (value.group(1) != null) {
      return ESCAPE.matcher(value.group(1)).replaceAll(EnvFile::inDoubleQuotes);
    }
    if (value.group(2) != null) {
      return ESCAPE
          .matcher(value.group(2))
          .replaceAll(
              escape ->
                  escape.group(1).equals("'") ? "'" : Matcher.quoteReplacement(escape.group()));
    }
    return value.group(3).split(" #", 2)[0].stripTrailing();
  }

  private static String inDoubleQuotes(MatchResult escape) {
    var sign = escape.group(1);
    int known = "abfnrtv\"\\".indexOf(sign);
    if (sign.matches("0[0-3][0-7]{2}")) {
      return Matcher.quoteReplacement(Character.toString(Integer.parseInt(sign, 8)));
    }
    return Matcher.quoteReplacement(
        known >= 0
            ? "\007\b\f\n\r\t\013\"\\".substring(known, known + 1)
            : sign.equals("$") ? "$$" : escape.group());
  }
}
