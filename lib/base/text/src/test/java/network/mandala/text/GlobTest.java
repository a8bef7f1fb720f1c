package network.mandala.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {
  private final StepBudget unlimited = new StepBudget(Long.MAX_VALUE, IllegalStateException::new);

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''      | ''      | true
          a       | ab      | false
          a/*     | a/b/c   | false
          a/**    | a/b/c   | true
          a/**/c  | a/c     | true
          a/**/c  | a/bc    | false
          a[!x]c  | a/c     | false
          [^x]    | y       | true
          []a]    | ]       | true
          [!]a]   | b       | true
          [!]a]   | ]       | false
          [a-]    | -       | true
          [z-a]   | m       | false
          [a      | [a      | true
          []      | []      | true
          \\*     | a       | false
          a\\     | a\\     | true
          {a,b}   | {a,b}   | true
          ?       | 😀      | true
          *[!😀]  | 😀      | false
          """)
  void matchesAPath(String pattern, String path, boolean matches) {
    assertThat(Glob.of(pattern).matches(path, unlimited)).isEqualTo(matches);
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {apps,libs}/*  | libs/a  | true
          {apps,libs}/*  | docs/a  | false
          a{,-*}         | a       | true
          a{,-*}         | a-b     | true
          {a             | {a      | true
          \\{a,b}        | {a,b}   | true
          """)
  void matchesEitherAlternative(String pattern, String path, boolean matches) {
    assertThat(Glob.withAlternatives(pattern).matches(path, unlimited)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({"[z-a], true", "'{b,[z-a]}', true", "[a-z], false", "z-a, false"})
  void tellsOfAReversedRange(String pattern, boolean isReversed) {
    assertThat(Glob.withAlternatives(pattern).hasReversedRange()).isEqualTo(isReversed);
  }

  @Test
  void agreesWithARegularExpressionOnShortPatterns() {
    // Each star is followed by another character, so that neighbors do not merge into two stars.
    var expressions =
        Map.of(
            "a", "a",
            "/", "/",
            "?", "[^/]",
            "*b", "[^/]*b",
            "*/", "[^/]*/",
            "**a", ".*a",
            "**/", "(.*/)?",
            "[!a]", "[^a/]",
            "{,a/,*b}", "(|a/|[^/]*b)");
    var pieces = expressions.keySet().stream().sorted().toList();
    var random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      var pattern = some(pieces, 4, random);
      String path = String.join("", some(List.of("a", "b", "/", "😀"), 6, random));

      assertThat(Glob.withAlternatives(String.join("", pattern)).matches(path, unlimited))
          .as("%s and %s", pattern, path)
          .isEqualTo(
              path.matches(pattern.stream().map(expressions::get).collect(Collectors.joining())));
    }
  }

  @Test
  void matchesManyAlternativesWithoutTryingEachCombination() {
    var glob = Glob.withAlternatives("{a,*}".repeat(10_000) + "x");

    assertThat(glob.matches("a".repeat(200), unlimited)).isFalse();
    assertThat(glob.matches("a".repeat(200) + "x", unlimited)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"'', *, ''", "'', **/, ''", "[, b, ]", "{, ',', }"})
  void spendsStepsOnEachKindOfPart(String start, String repeated, String end) {
    var glob = Glob.withAlternatives(start + repeated.repeat(2_000) + end);
    var budget = new StepBudget(1_000, () -> new IllegalStateException("spent"));

    assertThatThrownBy(() -> glob.matches("a", budget)).hasMessage("spent");
  }

  private static List<String> some(List<String> choices, int most, Random random) {
    return random.ints(random.nextInt(most + 1), 0, choices.size()).mapToObj(choices::get).toList();
  }
}
