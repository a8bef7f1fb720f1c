package network.mandala.network.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputPageTest {
  @ParameterizedTest
  @CsvSource({
    "0, 2, ab",
    "0, 3, ab",
    "2, 2, 😀",
    "-1, 2147483647, ab😀c",
    "4, 9, c",
    "9999999999, 9, ''"
  })
  void staysWithinTheOutputAndSplitsNoCharacter(long offset, int maxLength, String text) {
    assertThat(OutputPage.of("ab😀c", offset, maxLength)).isEqualTo(new OutputPage(text, 5));
  }
}
