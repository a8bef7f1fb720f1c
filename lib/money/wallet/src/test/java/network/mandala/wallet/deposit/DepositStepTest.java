package network.mandala.wallet.deposit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DepositStepTest {
  @ParameterizedTest
  @CsvSource({
    // needed, credited, to the current key, days, confirmations
    "1, false, true, 0, 0, OPEN, NOTHING",
    "1, false, true, 15, 0, DROPPED, NOTHING",
    "1, false, true, 15, 1, OPEN, CREDIT",
    "1, true, true, 0, 5, OPEN, NOTHING",
    "1, true, true, 0, 6, SETTLED, NOTHING",
    "1, true, true, 0, 0, OPEN, REVERSE",
    "6, false, true, 0, 5, OPEN, NOTHING",
    "6, false, true, 0, 6, SETTLED, CREDIT",
    "100, false, true, 0, 99, OPEN, NOTHING",
    "1, false, false, 0, 1, OPEN, NOTHING",
    "1, false, false, 0, 6, HELD, NOTHING",
    "1, true, false, 0, 6, SETTLED, NOTHING"
  })
  void followsFromTheDepthOfTheBlock(
      int needed,
      boolean credited,
      boolean toCurrentKey,
      int days,
      int confirmations,
      DepositStep.State state,
      DepositStep.Money money) {
    var deposit = new DepositStep.Open(needed, credited, toCurrentKey, Duration.ofDays(days));

    assertThat(DepositStep.decide(deposit, confirmations)).isEqualTo(new DepositStep(state, money));
  }
}
