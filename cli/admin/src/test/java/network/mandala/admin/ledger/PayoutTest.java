package network.mandala.admin.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.ledger.wallet.Withdrawal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PayoutTest {
  @ParameterizedTest
  @EnumSource(names = {"WAITING", "SIGNED"})
  void anUnfinishedPaymentIsFollowedByACommandThatCannotPay(Withdrawal.State state) {
    var withdrawal = new Withdrawal(1, "key", "address", null, state, null, null, null, "");

    assertThat(Payout.text(withdrawal)).contains("mandala ledger spends").doesNotContain("repeat");
  }
}
