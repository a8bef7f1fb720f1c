package network.mandala.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.cli.CommandRun;
import network.mandala.cli.TestLedgerSecret;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With a real MySQL and a real API server. */
class LimitCommandIT {
  private static final String NAMESPACE = "limits";

  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  @Test
  void aLimitIsSetShownAndRemovedAndAMistakeLeavesItAsItIs() {
    installTheLedger();
    MYSQL
        .ledger()
        .projects()
        .register(
            new LedgerProject(
                "1".repeat(32),
                "thrifty",
                "mandala-project-thrifty",
                "Thrifty",
                Network.MAIN,
                List.of(),
                Contacts.NONE));

    assertThat(limit().ok()).contains("there is no limit");
    assertThat(limit("--per-day", "500").ok()).isEqualTo("0 of 500 satoshis spent today (UTC)");
    assertThat(limit("--per-day", "0").failed()).contains("must be from 1 to");
    assertThat(limit("--per-day", "5", "--clear").exitCode()).isEqualTo(2);
    assertThat(limit("-o", "json").ok())
        .isEqualToIgnoringWhitespace(
            "{\"satoshisPerDay\":500,\"spentTodaySatoshis\":0,\"reached\":false}");
    assertThat(limit("--clear").ok()).contains("there is no limit");
  }

  private static CommandRun limit(String... options) {
    return CommandRun.of(
        "",
        "project limit thrifty --namespace " + NAMESPACE + " --kubeconfig " + API.kubeconfig(),
        options);
  }

  private static void installTheLedger() {
    API.client().resource(TestResources.namespace(NAMESPACE)).serverSideApply();
    var settings = MYSQL.settings();
    API.client().resource(TestLedgerSecret.of(NAMESPACE, settings)).serverSideApply();
  }
}
