package network.mandala.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A pattern for relative paths with slashes, as Git, Cargo and npm write them. Thread-safe.
 *
 * <p>{@code *}, {@code ?}, {@code [a-c]} and {@code [!a-c]} stay within a name, and {@code **} does
 * not. Two stars and a slash stand for any number of folders. A backslash outside brackets makes
 * the next character plain. A bracket that is never closed is plain too.
 *
 * <p>A match costs at most the pattern's length times the path's length. A regular expression, and
 * thus the JDK's {@code PathMatcher}, backtracks for hours on a pattern with many stars. Many
 * patterns and many paths still multiply, so each match draws on a {@link StepBudget}.
 */
public final class Glob {
  /** Each match and each alternative allocates a set, which takes about this many steps. */
  private static final int STEPS_TO_BEGIN = 10;

  /** Replaces the offsets of a path where this part may begin with those where it may end. */
  private interface Part {
    void advance(String path, BitSet offsets, StepBudget budget);
  }

  private final List<Part> parts = new ArrayList<>();
  private boolean hasReversedRange;

  private Glob(String pattern, boolean withAlternatives) {
    int lastBracket = pattern.lastIndexOf(']');
    int lastBrace = withAlternatives ? pattern.lastIndexOf('}') : -1;
    int at = 0;
    while (at < pattern.length()) {
      char next = pattern.charAt(at);
      boolean isNegated = pattern.startsWith("[!", at) || pattern.startsWith("[^", at);
      int firstMember = at + (isNegated ? 2 : 1);
      if (next == '[' && firstMember < lastBracket) {
        int end = pattern.indexOf(']', firstMember + 1);
        addClass(pattern.substring(firstMember, end), isNegated);
        at = end + 1;
      } else if (next == '{' && at < lastBrace) {
        int end = pattern.indexOf('}', at);
        addAlternatives(pattern.substring(at + 1, end));
        at = end + 1;
      } else {
        at += addWildcardOrCharacter(pattern, at);
      }
    }
  }

  /** Reads a pattern in which braces are plain characters. */
  public static Glob of(String pattern) {
    return new Glob(pattern, false);
  }

  /** Reads a pattern in which {@code {a,b}} stands for either. Braces cannot be nested. */
  public static Glob withAlternatives(String pattern) {
    return new Glob(pattern, true);
  }

  /** Whether it has a range such as {@code [z-a]}, which holds no character. */
  public boolean hasReversedRange() {
    return hasReversedRange;
  }

  /** Whether the whole path matches. */
  public boolean matches(String path, StepBudget budget) {
    var offsets = new BitSet(path.length() + 1);
    offsets.set(0);
    advance(path, offsets, budget);
    return offsets.get(path.length());
  }

  private void advance(String path, BitSet offsets, StepBudget budget) {
    budget.spend(STEPS_TO_BEGIN);
    for (int i = 0; i < parts.size() && !offsets.isEmpty(); i++) {
      parts.get(i).advance(path, offsets, budget);
      budget.spend(offsets.cardinality());
    }
  }

  /** Returns how many characters of the pattern it has read. */
  private int addWildcardOrCharacter(String pattern, int at) {
    if (pattern.startsWith("**/", at)) {
      parts.add((path, offsets, _) -> anyFolders(path, offsets));
      return "**/".length();
    } else if (pattern.startsWith("**", at)) {
      parts.add((path, offsets, _) -> offsets.set(offsets.nextSetBit(0), path.length() + 1));
      return 2;
    } else if (pattern.startsWith("*", at)) {
      parts.add((path, offsets, _) -> anyWithinName(path, offsets));
      return 1;
    } else if (pattern.startsWith("?", at)) {
      parts.add(oneCharacter(found -> found != '/', 1));
      return 1;
    }
    int escape = pattern.charAt(at) == '\\' && at + 1 < pattern.length() ? 1 : 0;
    int wanted = pattern.codePointAt(at + escape);
    parts.add(oneCharacter(found -> found == wanted, 1));
    return escape + Character.charCount(wanted);
  }

  private void addClass(String members, boolean isNegated) {
    int[] characters = members.codePoints().toArray();
    var ranges = new ArrayList<IntPredicate>();
    int at = 0;
    while (at < characters.length) {
      boolean isRange = at + 2 < characters.length && characters[at + 1] == '-';
      int first = characters[at];
      int last = isRange ? characters[at + 2] : first;
      hasReversedRange |= last < first;
      ranges.add(found -> first <= found && found <= last);
      at += isRange ? "a-z".length() : 1;
    }
    parts.add(
        oneCharacter(found -> found != '/' && isIn(ranges, found) != isNegated, ranges.size()));
  }

  private static boolean isIn(List<IntPredicate> ranges, int character) {
    for (var range : ranges) {
      if (range.test(character)) {
        return true;
      }
    }
    return false;
  }

  private void addAlternatives(String list) {
    var alternatives = Arrays.stream(list.split(",", -1)).map(Glob::of).toList();
    hasReversedRange |= alternatives.stream().anyMatch(Glob::hasReversedRange);
    parts.add(
        (path, offsets, budget) -> {
          var starts = (BitSet) offsets.clone();
          offsets.clear();
          for (var alternative : alternatives) {
            var ends = (BitSet) starts.clone();
            alternative.advance(path, ends, budget);
            offsets.or(ends);
          }
        });
  }

  private static Part oneCharacter(IntPredicate accepts, long stepsEach) {
    return (path, offsets, budget) -> {
      budget.spend(stepsEach * offsets.cardinality());
      offsets.clear(path.length());
      // It goes backward, so that it never takes a new offset for an old one.
      for (int at = offsets.length() - 1; at >= 0; at = offsets.previousSetBit(at - 1)) {
        offsets.clear(at);
        int found = path.codePointAt(at);
        if (!Character.isLowSurrogate(path.charAt(at)) && accepts.test(found)) {
          offsets.set(at + Character.charCount(found));
        }
      }
    };
  }

  private static void anyWithinName(String path, BitSet offsets) {
    int at = offsets.nextSetBit(0);
    while (at >= 0) {
      int slash = path.indexOf('/', at);
      int end = slash < 0 ? path.length() : slash;
      offsets.set(at, end + 1);
      at = offsets.nextSetBit(end + 1);
    }
  }

  private static void anyFolders(String path, BitSet offsets) {
    int slash = path.indexOf('/', offsets.nextSetBit(0));
    while (slash >= 0) {
      offsets.set(slash + 1);
      slash = path.indexOf('/', slash + 1);
    }
  }
}
