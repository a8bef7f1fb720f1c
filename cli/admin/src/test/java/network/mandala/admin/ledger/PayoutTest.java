package network.mandala.admin.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.ledger.wallet.Withdrawal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PayoutTest {
  @ParameterizedTest
  @EnumSource(names = {"WAITING", "SIGNED"})
  void anUnfinishedPaymentIsFollowedByItsKeySoThatItIsPaidOnce(Withdrawal.State state) {
    var withdrawal = new Withdrawal(1, "march", "address", null, state, null, null, null, "");

    assertThat(Payout.text(withdrawal, false)).endsWith("repeat this command with --key march");
    assertThat(Payout.text(withdrawal, true)).endsWith("repeat this command");
  }

  @Test
  void aKeyThatAShellWouldChangeIsNotOfferedForPasting() {
    var withdrawal =
        new Withdrawal(
            1, "rent$1", "address", null, Withdrawal.State.WAITING, null, null, null, "");

    assertThat(Payout.text(withdrawal, false)).endsWith("its original --key");
  }
}
