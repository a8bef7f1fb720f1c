package network.mandala.admin.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.List;
import network.mandala.cli.CommandRun;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.ledger.deposit.JdbiPaymentChecks;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.ledger.deposit.PaymentFinding.Result;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.runtime.PeriodicTasks;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test answers in the ledger as a bridge does. */
class PaymentsCheckCommandIT {
  private static final String NAMESPACE = "payments-check";

  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static JdbiPaymentChecks checks;

  @BeforeAll
  static void installTheLedger() {
    checks = new JdbiPaymentChecks(MYSQL.ledger().database());
    API.client().resource(TestResources.namespace(NAMESPACE)).serverSideApply();
    API.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("mandala-ledger")
                .withNamespace(NAMESPACE)
                .addToAnnotations("mandala.network/credentials", "mandala-ledger")
                .endMetadata()
                .addToStringData("url", MYSQL.settings().jdbcUrl())
                .addToStringData("user", MYSQL.settings().user())
                .addToStringData("password", MYSQL.settings().password())
                .build())
        .serverSideApply();
  }

  @ParameterizedTest
  @CsvSource({"WARNING, warning, 0", "FAILED, failed, 1"})
  void onlyAFailureEndsWithCode1(Result result, String word, int exitCode) {
    var finding = new PaymentFinding("main", "index", result, "denied", "Set a key.");
    try (var bridge = new PeriodicTasks()) {
      bridge.every(Duration.ofMillis(100), "bridge", () -> checks.answer(() -> List.of(finding)));

      var run = check();

      assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
      assertThat(run.out())
          .containsPattern("main +index +" + word + " +denied\\s+main index: Set a key\\.");
    }
  }

  @Test
  void aSilentBridgeIsNamed() {
    assertThat(check("--timeout=1s").err()).contains("the bridge has not answered");
  }

  private static CommandRun check(String... more) {
    return CommandRun.of(
        "", "payments check --namespace=" + NAMESPACE + " --kubeconfig=" + API.kubeconfig(), more);
  }
}
