package network.mandala.source.detect.python;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A call in a file of Python.
 *
 * @param target what is called: {@code uvicorn.run}
 * @param arguments the text between its parentheses
 */
record Call(String target, String arguments) {
  private static final Pattern NAMED = Pattern.compile("(?s)\\w+\\s*=[^=].*");

  /** The last part of the target: {@code run}. */
  String name() {
    return target.substring(target.lastIndexOf('.') + 1);
  }

  /** The text of an argument that is given by name. */
  Optional<String> argument(String name) {
    var beginning = Pattern.compile("(?s)" + name + "\\s*=(?!=)\\s*(.*)");
    return splitAtTop(arguments).stream()
        .map(beginning::matcher)
        .filter(java.util.regex.Matcher::matches)
        .map(found -> found.group(1).strip())
        .findFirst();
  }

  /** The text of an argument that is given by its place, from 0. */
  Optional<String> argument(int place) {
    var all = splitAtTop(arguments);
    return place < all.size() && all.stream().limit(place + 1L).noneMatch(Call::isNamed)
        ? Optional.of(all.get(place))
        : Optional.empty();
  }

  private static boolean isNamed(String argument) {
    return NAMED.matcher(argument).matches();
  }

  /** Parts between commas that stand in no parentheses and in no string. */
  static List<String> splitAtTop(String text) {
    var parts = new ArrayList<String>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\'') {
        i = endOfString(text, i);
      } else if ("([{".indexOf(c) >= 0) {
        depth++;
      } else if (")]}".indexOf(c) >= 0) {
        depth--;
      } else if (c == ',' && depth == 0) {
        parts.add(text.substring(start, i).strip());
        start = i + 1;
      }
    }
    parts.add(text.substring(Math.min(start, text.length())).strip());
    parts.removeIf(String::isEmpty);
    return parts;
  }

  /** The place of the parenthesis that closes the one at {@code open}, or the end. */
  static int closing(String text, int open) {
    int depth = 0;
    for (int i = open; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\'') {
        i = endOfString(text, i);
      } else if ("([{".indexOf(c) >= 0) {
        depth++;
      } else if (")]}".indexOf(c) >= 0 && --depth == 0) {
        return i;
      }
    }
    return text.length();
  }

  /** The place of the quote that ends a string, which ends with its line at the latest. */
  static int endOfString(String text, int quote) {
    for (int i = quote + 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\') {
        i++;
      } else if (c == text.charAt(quote) || c == '\n') {
        return i;
      }
    }
    return text.length();
  }
}
