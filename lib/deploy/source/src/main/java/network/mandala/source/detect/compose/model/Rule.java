package network.mandala.source.detect.compose.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.source.DataTable;

/**
 * A row of the tables from which docs/reference/compose.md is made.
 *
 * @param heading that the row stands under
 * @param harmless the values that do not stop a push although the key does; may match none
 * @param text the effect, the reason why nothing changes, or the way forward
 */
public record Rule(
    String heading, List<String> keys, Verdict verdict, Pattern harmless, String text) {
  private static final int LONGEST_VALUE = 1000;

  /** What becomes of a key. There is no fourth choice. */
  public enum Verdict {
    WORKS,
    CHANGES_NOTHING,
    STOPS
  }

  public boolean stops(String value) {
    return verdict == Verdict.STOPS
        && (value.length() > LONGEST_VALUE || !harmless.matcher(value).matches());
  }

  /**
   * A table has headings such as {@code = Title | prefix}, and rows of keys, a verdict and a text.
   * A pattern of harmless values may follow the verdict. In keys, a{b,c} stands for a, a.b and a.c.
   */
  public static List<Rule> load(Class<?> user, String resource) {
    var rules = new ArrayList<Rule>();
    var heading = List.<String>of();
    for (var cells : DataTable.rows(user, resource)) {
      if (cells.getFirst().startsWith("= ")) {
        heading = cells;
        continue;
      }
      var prefix = heading.size() > 1 ? heading.get(1) : "";
      var verdict = cells.get(1).split(" unless ", 2);
      rules.add(
          new Rule(
              heading.get(0).substring(2),
              Stream.of(cells.get(0).split(" ")).flatMap(Rule::expand).map(prefix::concat).toList(),
              Verdict.valueOf(verdict[0].toUpperCase(Locale.ROOT).replace(' ', '_')),
              Pattern.compile(verdict.length > 1 ? verdict[1] : "(?!)", Pattern.CASE_INSENSITIVE),
              cells.get(2)));
    }
    return List.copyOf(rules);
  }

  private static Stream<String> expand(String keys) {
    var parts = keys.split("[{,}]");
    return Stream.concat(
        Stream.of(parts[0]), Stream.of(parts).skip(1).map(inner -> parts[0] + "." + inner));
  }
}
