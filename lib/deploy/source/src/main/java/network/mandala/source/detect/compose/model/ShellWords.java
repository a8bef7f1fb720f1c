package network.mandala.source.detect.compose.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a command as Compose does, which starts no shell. */
final class ShellWords {
  private static final Pattern PART =
      Pattern.compile(
          "(?<space>\\s++)|'(?<single>[^']*+)'|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(?<escaped>.)"
              + "|(?<operator>[;&|<>])|(?<plain>[^\\s'\"\\\\;&|<>]++)",
          Pattern.DOTALL);

  /** How the text ended. */
  enum End {
    COMPLETE,
    /** Compose drops the first unquoted ; &amp; | &lt; or &gt;, and all that follows. */
    AT_OPERATOR,
    IN_QUOTES
  }

  record Split(List<String> words, End end) {}

  private ShellWords() {}

  static Split split(String command) {
    var words = new ArrayList<String>();
    var part = PART.matcher(command);
    StringBuilder word = null;
    var end = End.COMPLETE;
    for (int at = 0; at < command.length() && end == End.COMPLETE; ) {
      if (!part.region(at, command.length()).lookingAt()) {
        end = End.IN_QUOTES;
        continue;
      }
      at = part.end();
      if (part.group("operator") != null) {
        end = End.AT_OPERATOR;
        boolean isDescriptor =
            part.group().equals(">") && word != null && word.toString().matches("(?s)\\d.*");
        word = isDescriptor ? null : word;
      } else if (part.group("space") == null) {
        word = Objects.requireNonNullElseGet(word, StringBuilder::new).append(text(part));
      } else if (word != null) {
        words.add(word.toString());
        word = null;
      }
    }
    if (word != null) {
      words.add(word.toString());
    }
    return new Split(words, end);
  }

  private static String text(Matcher part) {
    return part.group("single") != null
        ? part.group("single")
        : Objects.requireNonNullElse(part.group("double"), part.group())
            .replaceAll("(?s)\\\\(.)", "$1");
  }
}
