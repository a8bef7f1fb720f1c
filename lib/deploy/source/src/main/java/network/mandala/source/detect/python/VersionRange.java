package network.mandala.source.detect.python;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which versions of Python a project allows, as packages ({@code >=3.10,<3.13}) and Poetry ({@code
 * ^3.11}) write it.
 */
final class VersionRange {
  private static final Pattern CONDITION =
      Pattern.compile(
          "(?<sign>>=|<=|==|!=|~=|\\^|~|>|<|=)?\\s*v?(?<numbers>\\d{1,6}(\\.\\d{1,6})*)(?<any>\\.\\*)?\\S*?");

  private static final Pattern BETWEEN = Pattern.compile("\\s*,\\s*|\\s+(?=[<>=!~^])");

  /** An installation has the newest patch of its version. */
  private static final int NEWEST_PATCH = 99;

  private final String text;

  VersionRange(String text) {
    this.text = text;
  }

  boolean allows(String version) {
    int minor = Integer.parseInt(version.substring(version.indexOf('.') + 1));
    return Stream.of(text.split("\\|\\|?"))
        .anyMatch(
            all ->
                Stream.of(BETWEEN.split(all.strip()))
                    .allMatch(condition -> allows(condition.strip(), minor)));
  }

  private static boolean allows(String condition, int minor) {
    Matcher found = CONDITION.matcher(condition);
    if (!found.matches()) {
      return true; // "*" and what nobody can read
    }
    List<Integer> wanted =
        Stream.of(found.group("numbers").split("\\.")).map(Integer::parseInt).toList();
    boolean hasMinor = wanted.size() > 1;
    String sign = found.group("sign") == null ? "==" : found.group("sign");
    int order = compare(minor, wanted);
    boolean same = wanted.get(0) == 3 && (!hasMinor || wanted.get(1) == minor);
    return switch (sign) {
      case ">=" -> order >= 0;
      case ">" -> order > 0 && !(same && !hasMinor);
      case "<=" -> order <= 0 || same && wanted.size() == 2;
      case "<" -> order < 0;
      case "!=" -> !(same && (found.group("any") != null || wanted.size() == 2));
      case "^" -> order >= 0 && wanted.get(0) == 3;
      case "~=" -> order >= 0 && wanted.get(0) == 3 && (wanted.size() == 2 || same);
      case "~" -> order >= 0 && same;
      default -> same;
    };
  }

  private static int compare(int minor, List<Integer> wanted) {
    int[] version = {3, minor, NEWEST_PATCH};
    for (int i = 0; i < version.length; i++) {
      int order = Integer.compare(version[i], i < wanted.size() ? wanted.get(i) : 0);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }
}
