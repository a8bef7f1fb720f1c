package network.mandala.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.List;
import java.util.regex.Pattern;

/** Says what is wrong with a text of JSON, in words for a person who wrote it. */
public final class JsonFault {
  /**
   * @param pattern of what the library says
   * @param words what a person reads instead; {@code $1} is what was found in the text
   */
  private record Rule(Pattern pattern, String words) {
    Rule(String pattern, String words) {
      this(Pattern.compile(pattern), words);
    }
  }

  private static final String FOUND = "\\((.+?) \\(code \\d+.*?\\)\\): ";

  /** The first that fits counts. */
  private static final List<Rule> RULES =
      List.of(
          new Rule("^Unexpected end-of-input.*", "the text ends too early"),
          new Rule(
              "^Unexpected character \\('([}\\]])' .*(start field name|valid value).*",
              "something is missing before '$1', or a comma is too many"),
          new Rule(
              "^Unexpected character " + FOUND + ".*start field name.*",
              "a name in double quotes has to be here, not $1"),
          new Rule("^Unexpected character " + FOUND + ".*comma.*", "a comma is missing before $1"),
          new Rule("^Unexpected character " + FOUND + ".*colon.*", "a colon is missing before $1"),
          new Rule("^Unexpected character .*comment.*", "comments are not allowed"),
          new Rule("^Unexpected character " + FOUND + ".*", "a value cannot begin with $1"),
          new Rule("^Unexpected close marker ('.'): expected ('.').*", "$2 has to be here, not $1"),
          new Rule("^(?:Unrecognized|Non-standard) token ('.*?').*", "$1 is no value"),
          new Rule(
              "^Illegal unquoted character.*",
              "a text in quotes has to end in its line, and has no tabs"),
          new Rule(
              "^Unrecognized character escape '(.)'.*",
              "\\\\$1 means nothing: a backslash is written twice"),
          new Rule("^(.*?)\\.?(?: \\(.*)?$", "$1"));

  private JsonFault() {}

  /** Half a sentence, without the place. */
  public static String words(JsonProcessingException broken) {
    String said = broken.getOriginalMessage().lines().findFirst().orElse("");
    for (var rule : RULES) {
      var match = rule.pattern.matcher(said);
      if (match.matches()) {
        return match.replaceFirst(rule.words);
      }
    }
    return said;
  }
}
