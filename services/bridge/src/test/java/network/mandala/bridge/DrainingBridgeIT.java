package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.deposit.JdbiPaymentChecks;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DrainingBridgeIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @Test
  void leavesAPaymentCheckToItsSuccessorWhoseSettingsMayDiffer() {
    var checks = new JdbiPaymentChecks(mysql.ledger().database());
    try (var bridge = RunningBridge.start(api, mysql, Map.of("HTTP_DRAIN", "8s"))) {
      assertThat(checks.ask(TIMEOUT)).isPresent();
      var closed = CompletableFuture.runAsync(bridge::close);
      await().atMost(TIMEOUT).until(() -> bridge.process().notReady().isPresent());

      long id = checks.request();
      closed.join();

      assertThat(checks.findAnswer(id)).isEmpty();
    }
  }
}
