package network.mandala.access;

import static network.mandala.access.Requests.MEMBERS;
import static network.mandala.access.Requests.PRICED;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class PathRulesFuzzTest {
  private static final Pattern ESCAPE = Pattern.compile("%([0-7][0-9A-Fa-f])");

  /** What servers do to a path before they route. Each does some of it. */
  private static final List<UnaryOperator<String>> STEPS =
      List.of(
          PathRulesFuzzTest::decoded,
          PathRulesFuzzTest::decoded,
          path -> path.replace('\\', '/'),
          path -> path.replaceAll(";[^/]*", ""),
          path -> path.replaceAll("/+", "/"),
          PathRulesFuzzTest::resolved,
          path -> path.toLowerCase(Locale.ROOT));

  static List<String> inputs() {
    return List.of(
        "/hooks/a/b?c=/dear",
        "/hooks/%2e%2e/dear/docs",
        "/cheap/..;/Dear//x",
        "/hooks/%2561sk\\..",
        "/dear/docs/./../a",
        "http://a/hooks");
  }

  @MethodSource("inputs")
  @FuzzTest
  void noServerReadsAPathAsADearerOne(@NotNull String target) {
    var request = new AccessRequest("GET", target, "a", _ -> List.of());
    var decision = AccessDecision.decide(PRICED, request);
    boolean open = AccessDecision.decide(MEMBERS, request) instanceof AccessDecision.Open;
    if (!(decision instanceof AccessDecision.Open
        || decision instanceof AccessDecision.PaymentRequired)) {
      assertThat(open).isFalse();
      return;
    }
    long asked = decision instanceof AccessDecision.PaymentRequired(var it) ? it.satoshis() : 0;
    for (int chosen = 0; chosen < 1 << STEPS.size(); chosen++) {
      var path = request.path();
      for (int step = 0; step < STEPS.size(); step++) {
        path = (chosen >> step & 1) == 0 ? path : STEPS.get(step).apply(path);
      }
      assertThat(asked).isGreaterThanOrEqualTo(listedPrice(path + "/"));
      assertThat(!open || (path + "/").startsWith("/hooks/")).isTrue();
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::noServerReadsAPathAsADearerOne);
  }

  private static long listedPrice(String path) {
    if (path.startsWith("/hooks/")) {
      return path.startsWith("/hooks/ask/") ? 70 : 0;
    }
    if (path.startsWith("/dear/")) {
      return path.startsWith("/dear/docs/") ? 0 : 500;
    }
    return path.startsWith("/cheap/") ? 1 : 10;
  }

  private static String decoded(String path) {
    return ESCAPE
        .matcher(path)
        .replaceAll(
            escape ->
                Matcher.quoteReplacement(
                    Character.toString(Integer.parseInt(escape.group(1), 16))));
  }

  private static String resolved(String path) {
    var kept = new ArrayDeque<String>();
    for (var segment : path.substring(1).split("/", -1)) {
      if (segment.equals("..")) {
        kept.pollLast();
      } else if (!segment.equals(".")) {
        kept.add(segment);
      }
    }
    return "/" + String.join("/", kept);
  }
}
