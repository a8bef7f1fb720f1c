package network.mandala.cli.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.cli.Main;
import network.mandala.cli.TestLedgerSecret;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.ApiKeySecret;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands as a provider says them, with a real MySQL and a real API server. */
class KeyCommandsIT {
  private static final String NAMESPACE = "keys";

  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private record Result(int exitCode, String out, String err) {}

  @Test
  void aKeyIsShownOnceListedAndRevoked() {
    install();
    var keys = MYSQL.ledger().apiKeys();

    var made =
        key(
            "create",
            "--project",
            "demo",
            "--name",
            "laptop",
            "--budget",
            "500",
            "--requests-per-minute",
            "20",
            "--expires",
            "90d");
    var secret = ApiKeySecret.parse(made.out().strip()).orElseThrow();
    var known = keys.find(secret).orElseThrow();
    var listed = key("list", "--project", "demo");
    var revoked = key("revoke", String.valueOf(known.id()));

    assertThat(made.err()).contains("it is not shown again").doesNotContain(secret.reveal());
    assertThat(listed.out())
        .contains("laptop", "usable", "500 sat", "20", secret.reveal().substring(0, 8))
        .doesNotContain(secret.reveal());
    assertThat(revoked.out()).contains("of project demo is revoked");
    assertThat(keys.find(secret).orElseThrow().state(known.createdAt()))
        .isEqualTo(ApiKey.State.REVOKED);
    assertThat(key("revoke", "12345").err()).contains("there is no key 12345");
    assertThat(key("create", "--project", "nobody").exitCode()).isEqualTo(1);
  }

  @Test
  void aKeyForCallsNamesTheMostThatItPaysAndToWhom() {
    install();

    key("create", "--project", "demo", "--max-price", "25", "--agent", "shop/reports");

    assertThat(key("list", "--project", "demo").out()).contains("shop/reports, up to 25 sat");
    assertThat(key("create", "--project", "demo", "--agent", "shop/reports").err())
        .contains("needs a maximum price");
    assertThat(key("create", "--project", "demo", "--max-price", "1", "--agent", "reports").err())
        .contains("PROJECT/NAME");
  }

  private static void install() {
    API.client().resource(TestResources.namespace(NAMESPACE)).serverSideApply();
    var settings = MYSQL.settings();
    API.client().resource(TestLedgerSecret.of(NAMESPACE, settings)).serverSideApply();
    MYSQL
        .ledger()
        .projects()
        .register(
            new LedgerProject(
                "%032x".formatted(7),
                "demo",
                "mandala-project-demo",
                "demo",
                Network.TEST,
                List.of(),
                Contacts.NONE));
  }

  private static Result key(String... arguments) {
    var all = new ArrayList<>(List.of("key"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--kubeconfig", API.kubeconfig().toString(), "--namespace", NAMESPACE));
    var out = new StringWriter();
    var err = new StringWriter();
    var line = Main.commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    int exitCode = line.execute(all.toArray(String[]::new));
    return new Result(exitCode, out.toString(), err.toString());
  }
}
