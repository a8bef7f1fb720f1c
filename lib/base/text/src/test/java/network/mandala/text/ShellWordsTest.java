package network.mandala.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShellWordsTest {
  private static final String LETTERS = "a $'\"\\\n;*=é";

  @Test
  void quotedWordsSplitIntoThemselves() {
    var random = new Random(63);
    for (int i = 0; i < 500; i++) {
      var words = Stream.generate(() -> word(random)).limit(random.nextInt(4)).toList();
      var line = words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));

      assertThat(ShellWords.split(line)).isEqualTo(words);
    }
  }

  @Test
  void aBackslashInDoubleQuotesEscapesOnlyWhatIsSpecialThere() {
    assertThat(ShellWords.split("\"a\\\"b\\n\" c\\ d")).containsExactly("a\"b\\n", "c d");
  }

  private static String word(Random random) {
    return random
        .ints(random.nextInt(6), 0, LETTERS.length())
        .mapToObj(at -> LETTERS.substring(at, at + 1))
        .collect(Collectors.joining());
  }
}
