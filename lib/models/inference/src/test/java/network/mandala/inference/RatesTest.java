package network.mandala.inference;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RatesTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 33, 100_000})
  void theReservationCoversAPromptWithOneTokenPerByte(int bytes) {
    var rates = Rates.perToken(2000, 5000);

    assertThat(rates.maxSatoshis(bytes, 10, Duration.ZERO))
        .isEqualTo(rates.satoshis(bytes + 16, 10, Duration.ZERO))
        .isEqualTo((bytes + 16) * 2L + 50);
  }

  @Test
  void aCostIsRoundedUpOnce() {
    assertThat(Rates.perToken(1, 1).satoshis(500, 500, Duration.ZERO)).isEqualTo(1);
    assertThat(Rates.perToken(1, 1).satoshis(500, 501, Duration.ZERO)).isEqualTo(2);
    assertThat(Rates.perSecond(1500).cost(9, 9, Duration.ofMillis(1001))).isEqualTo(3000);
  }

  @Test
  void aHugeTokenCountDoesNotOverflow() {
    assertThat(Rates.perToken(5000, 0).satoshis(Long.MAX_VALUE, 0, Duration.ZERO))
        .isEqualTo(Long.MAX_VALUE);
  }
}
