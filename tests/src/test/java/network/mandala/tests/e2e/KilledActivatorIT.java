package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.tenant.api.view.CallView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Paid calls go on while the activator, which charges them, is killed. */
@Isolated("it kills the activator")
class KilledActivatorIT {
  @Test
  void noCallIsFreeAndNoneIsChargedTwice() throws Exception {
    try (var seller = Tenant.create(Tenant.Way.KEY);
        var buyer = Tenant.create(Tenant.Way.ROLE)) {
      seller.awaitWelcomeCredit();
      buyer.awaitWelcomeCredit();
      var token = seller.run("token create --role caller").ok();
      var url = seller.run("agent push --name shop --price 10", Sources.test("callee")).ok();
      var shop = new Callee(url).await(200, token);
      var key = buyer.run("key create --max-price 10 --agent", seller.project() + "/shop").ok();
      var sold = CallAccount.of(seller);
      var bought = CallAccount.of(buyer);

      var calls = new PaidCalls(shop, key);
      try (calls) {
        calls.awaitMore(8);
        TestCluster.kill("activator");
        TestCluster.await().until(() -> calls.failed() > 0);
        TestCluster.awaitDeployment("mandala-activator");
        calls.awaitMore(8);
      }

      var paid = CallAccount.of(buyer).since(bought);
      assertThat(paid.calls())
          .map(CallView::receipt)
          .doesNotHaveDuplicates()
          .containsAll(calls.receipts())
          .hasSizeLessThanOrEqualTo(calls.receipts().size() + calls.failed());
      assertThat(paid.satoshis()).as("the buyer").isEqualTo(-10L * paid.calls().size());
      assertThat(CallAccount.of(seller).since(sold).satoshis())
          .as("the seller")
          .isEqualTo(9L * paid.calls().size());
      CommandLine.mandala("ledger", "audit").ok();
    }
  }
}
