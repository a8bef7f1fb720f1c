package network.mandala.operator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldGenerationTest {
  @ParameterizedTest
  @CsvSource({
    "48, 0, false",
    "49, 0, true",
    "52, 40, false",
    "53, 40, true",
    "250, 200, false",
    "251, 200, true"
  })
  void isCollectedWhenItHasGrownByAQuarter(long usedMib, long liveMib, boolean grown) {
    assertThat(OldGeneration.hasGrown(usedMib << 20, liveMib << 20)).isEqualTo(grown);
  }
}
