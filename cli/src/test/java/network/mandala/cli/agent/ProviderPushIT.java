package network.mandala.cli.agent;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.bridge.BridgeProcess;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.cli.network.Offerings;
import network.mandala.cli.network.CliProcesses;
import network.mandala.cli.network.TestNetwork;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A push to announced providers, up to the upload, at a real bridge without an operator. */
class ProviderPushIT {
  private static final WalletKey BRIDGE_KEY = WalletKey.parse("11".repeat(32));
  private static final String PROJECT = "found-on-the-network";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir Path home;

  @Test
  void eachProviderGetsItsTurnAndLaterCommandsFindTheBridge() throws IOException {
    try (var bridge = bridge();
        var network = new TestNetwork(home);
        var cli = new CliProcesses(home)) {
      bridge.start();
      var url = "http://127.0.0.1:" + bridge.port();
      var otherKey = WalletKey.parse("22".repeat(32)).publicKey().hex();
      network.add(Offerings.ofModel("laptop", "tiny"));
      network.add(Offerings.ofBridge("mistaken", url, otherKey));
      network.add(Offerings.ofBridge("north", url, BRIDGE_KEY.publicKey().hex()));

      var push =
          cli.start(
              "",
              "agent push ../examples/hello-node -o json --provider laptop --provider mistaken --provider north",
              "--project=" + PROJECT,
              "--bootstrap=" + network.address());
      var id = makeProjectReady();
      var run = push.end();

      assertThat(run.failed())
          .containsSubsequence(
              "made a new key",
              "the push failed at 3 of 3 providers",
              "laptop: it hosts no agents",
              "mistaken: " + url + " has the identity key " + BRIDGE_KEY.publicKey().hex(),
              "but the provider announces " + otherKey,
              "north: project " + PROJECT + " has 0 satoshis there",
              url + "/api/v1/project/" + id + "/pay");
      assertThat(Json.PLAIN.readTree(run.out()).findValuesAsText("provider"))
          .containsExactly("laptop", "mistaken", "north");
      assertThat(cli.run("project delete --provider mistaken", PROJECT).failed())
          .contains("you have not pushed to a provider mistaken");
      assertThat(
              Json.PLAIN
                  .readTree(cli.config().resolve("logins.json").toFile())
                  .hasNonNull("current"))
          .as("other commands go where they went before")
          .isFalse();
      cli.run("project delete --provider north", PROJECT).ok();
      assertThat(project()).isEmpty();
    }
  }

  private BridgeProcess bridge() throws IOException {
    var file =
        Files.writeString(
            home.resolve("bridge.yaml"),
            "{http: {host: 127.0.0.1, port: 0, drain: 0s}, health: {port: 0}, domain: node.test}");
    return new BridgeProcess(
        BridgeConfig.load(file, Map.of()),
        new BridgeSecrets(BRIDGE_KEY, SessionKeys.parse("ab".repeat(32)), mysql.settings()),
        new KubernetesClientBuilder().withConfig(api.config()).build(),
        Clock.systemUTC());
  }

  /** As the operator does. */
  private static String makeProjectReady() {
    var project = eventually().until(ProviderPushIT::project, Optional::isPresent).orElseThrow();
    var id = project.getMetadata().getName();
    var ready =
        new ConditionBuilder()
            .withType("Ready")
            .withStatus("True")
            .withReason("Ready")
            .withMessage("")
            .withLastTransitionTime("2026-01-01T00:00:00Z")
            .build();
    project.setStatus(new ProjectStatus(1L, id, null, null, null, null, List.of(ready)));
    api.client().resource(project).updateStatus();
    return id;
  }

  private static Optional<Project> project() {
    return api.client().resources(Project.class).list().getItems().stream()
        .filter(it -> PROJECT.equals(it.getSpec().displayName()))
        .findFirst();
  }
}
