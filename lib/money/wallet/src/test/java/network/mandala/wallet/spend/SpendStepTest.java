package network.mandala.wallet.spend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.chain.BroadcastStatus;
import network.mandala.wallet.chain.PlayCoins;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SpendStepTest {
  private static final BroadcastStatus MINED = new BroadcastStatus.Mined(new byte[0]);

  @ParameterizedTest
  @EnumSource(names = {"SIGNED", "SENT", "SEEN", "CONTESTED", "REJECTED"})
  void onlyABlockEndsItAtOnce(SpendState state) {
    assertThat(step(state, 0, MINED).nextCheck()).isEmpty();
    for (var report :
        List.of(
            new BroadcastStatus.Seen(),
            new BroadcastStatus.Contested(),
            new BroadcastStatus.Rejected("no"),
            new BroadcastStatus.Pending("STORED"),
            new BroadcastStatus.NotKnown())) {
      var step = step(state, 0, report);
      assertThat(step.nextCheck()).isPresent();
      assertThat(step.state()).isNotIn(SpendState.MINED, SpendState.REFUSED, SpendState.SIGNED);
    }
  }

  /** What the broadcaster refused at once, nobody has. */
  @Test
  void aRefusalEndsWhatNobodyWasToldOf() {
    var refused = new BroadcastStatus.Refused("its fee is too low");

    assertThat(step(SpendState.SIGNED, 7, refused).state()).isEqualTo(SpendState.REFUSED);
    assertThat(step(SpendState.SEEN, 7, refused).state()).isEqualTo(SpendState.REJECTED);
  }

  @Test
  void whatIsRejectedMayBeMinedByOthersForHalfADay() {
    var rejected = new BroadcastStatus.Rejected("no");
    var step = step(SpendState.SEEN, 70, rejected);
    var waited = Duration.ZERO;
    int looks = 1;
    for (; step.nextCheck().isPresent(); looks++) {
      assertThat(step.state()).isEqualTo(SpendState.REJECTED);
      waited = waited.plus(step.nextCheck().get());
      step = step(step.state(), SpendStep.silence(spend(step), "down").attempts(), rejected);
    }

    assertThat(step.state()).isEqualTo(SpendState.REFUSED);
    assertThat(waited).isBetween(Duration.ofHours(10), Duration.ofHours(12));
    assertThat(looks).isEqualTo(SpendStep.MOST_REJECTIONS + 1);
  }

  @ParameterizedTest
  @CsvSource({"0, 60", "1, 120", "4, 960", "9, 1800", "2000000000, 1800"})
  void theNetworkIsAskedLessAndLessOften(int attempts, long seconds) {
    assertThat(step(SpendState.SEEN, attempts, new BroadcastStatus.Seen()).nextCheck())
        .contains(Duration.ofSeconds(seconds));
  }

  @Test
  void outputsRestLongerAfterEachRefusal() {
    assertThat(SpendStep.rest(1)).isEqualTo(Duration.ofMinutes(10));
    assertThat(SpendStep.rest(3)).isEqualTo(Duration.ofMinutes(40));
    assertThat(SpendStep.rest(1000)).isEqualTo(Duration.ofDays(1));
  }

  private static SpendStep step(SpendState state, int attempts, BroadcastStatus report) {
    return SpendStep.of(spend(state, attempts), report);
  }

  private static Spend spend(SpendStep step) {
    return spend(step.state(), step.attempts());
  }

  private static Spend spend(SpendState state, int attempts) {
    var transaction = new PlayCoins(WalletKey.anyone()).utxo(1);
    return new Spend(1, Network.MAIN, transaction, state, "", attempts);
  }
}
