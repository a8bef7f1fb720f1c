package network.mandala.fuzz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Runs a fuzz target on damaged copies of valid inputs: the same ones each time, and without
 * instrumentation.
 */
public final class Mutations {
  private static final int PER_INPUT = 300;
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|\\w+|.", Pattern.DOTALL);
  private static final List<String> AWKWARD =
      List.of(
          "",
          "null",
          "[]",
          "{}",
          "\"\"",
          "true",
          "-1",
          "0",
          "1e999",
          "2147483647",
          "99999999999999999999",
          "\r\n",
          "\0",
          "\\",
          "/",
          "..",
          "*",
          "[",
          "(",
          "$",
          "é");

  /** A fuzz target. */
  @FunctionalInterface
  public interface Target {
    void accept(String input) throws IOException;
  }

  private Mutations() {}

  /** Fails with the input for which the target throws. */
  public static void check(List<String> inputs, Target target) {
    var random = new Random(1);
    for (var input : inputs) {
      var tokens = TOKEN.matcher(input).results().map(MatchResult::group).toList();
      for (int i = 0; i < PER_INPUT; i++) {
        var mutated = mutate(tokens, random);
        try {
          target.accept(mutated);
        } catch (IOException | RuntimeException | AssertionError e) {
          throw new AssertionError(e + " for the input: " + mutated, e);
        }
      }
    }
  }

  private static String mutate(List<String> tokens, Random random) {
    var changed = new ArrayList<>(tokens);
    for (int left = random.nextInt(2); left >= 0; left--) {
      var from = random.nextBoolean() ? AWKWARD : tokens;
      changed.set(random.nextInt(changed.size()), from.get(random.nextInt(from.size())));
    }
    return String.join("", changed);
  }
}
