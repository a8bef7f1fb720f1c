package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.tenant.api.view.DepositView.Credited;
import network.mandala.tenant.api.view.DepositView.Pending;
import org.junit.jupiter.api.Test;

class DepositViewsTest {
  @Test
  void aDepositThatWasCreditedBetweenTheReadsIsNoLongerPending() {
    var other = new Pending("bb", 33, 0, 1);
    var rest = new Pending("cc", 5, 0, 1);

    var pending =
        DepositViews.stillPending(
            List.of(new Pending("aa", 33, 0, 1), other, rest),
            List.of(new Credited("aa", 33), new Credited("cc", 70)));

    assertThat(pending).containsExactly(other, rest);
  }
}
