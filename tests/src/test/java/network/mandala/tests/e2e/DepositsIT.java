package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.crds.project.Project;
import network.mandala.wallet.chain.StandInArcade;
import network.mandala.wallet.chain.StandInChain;
import network.mandala.wallet.chain.StandInIndex;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A stranger with an ordinary wallet pays, and the provider gets the money. */
@Isolated("it changes how the bridge verifies payments")
class DepositsIT {
  private static final String BRIDGE =
      System.getenv().getOrDefault("MANDALA_NODE", "http://localhost:7777");

  /** This machine, as the local cluster's pods see it. */
  private static final InetAddress HOST = InetAddress.ofLiteral("10.40.0.1");

  private static final String PREFIX = "MANDALA_CONFIG_PAYMENTS_";
  private static final String PROVIDER = "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH";
  private static final long SATOSHIS = 20_000_000;
  private static final StandInChain chain = new StandInChain(Network.MAIN);

  @TempDir static Path home;

  private static StandInIndex index;
  private static StandInArcade arcade;
  private static String id;

  @BeforeAll
  static void useTheStandInChain() throws IOException {
    index = new StandInIndex(chain, HOST, Clock.systemUTC());
    arcade = new StandInArcade(chain, HOST);
    overridePayments(
        Map.of(
            "PLAY_MONEY",
            "false",
            "VERIFIER",
            "arc",
            "MAIN_ARC_URL",
            arcade.url().toString(),
            "MAIN_HEADERS_URL",
            arcade.url().toString(),
            "MAIN_INDEX_URL",
            index.url().toString(),
            // Below the free rate, which a busy machine could otherwise exceed by bunching.
            "DEPOSITS_REQUESTS_PER_SECOND",
            "2",
            "DEPOSITS_INTERVAL",
            "36s"));
  }

  @AfterAll
  static void putBack() {
    if (id != null) {
      TestCluster.client().resources(Project.class).withName(id).delete();
    }
    overridePayments(Map.of());
    index.close();
    arcade.close();
  }

  @Test
  void aStrangerPaysRunsDryPaysAgainAndTheProviderWithdraws() throws IOException {
    assertThat(mandala("payments", "check", "-o", "json").json())
        .extracting(
            finding -> finding.path("subject").asText() + " " + finding.path("result").asText())
        .contains("chain ok");
    tenant("login");
    id = tenant("project", "create", "shop").at("/metadata/name").asText();
    var address = tenant("project", "topup", "shop", "--no-wait").get("address").asText();

    var first = chain.pay(address, SATOSHIS);
    chain.mine(1);
    var credited = tenant("project", "topup", "shop", "--txid", first.hex(), "--timeout", "3m");
    assertThat(credited.get("creditedSatoshis").asLong()).isEqualTo(SATOSHIS);

    var source = Sources.example("hello-node").toString();
    var pushed = tenant("agent", "push", source, "--project", "shop", "--name", "agent");
    var url = pushed.at("/status/url").asText();
    Web.awaitWords(url, "Hello from hello-node!");

    long balance = tenant("ledger", "show", "shop").get("balanceSatoshis").asLong();
    mandala("ledger", "adjust", id, String.valueOf(-balance - 1000), "--reason", "run it dry").ok();
    TestCluster.await().ignoreExceptions().until(() -> Web.get(url).statusCode() == 402);
    var project = TestCluster.client().resources(Project.class).withName(id).get();
    assertThat(project.getStatus().balance().depositAddress()).isEqualTo(address);
    assertThat(Web.get(url).body()).contains(address);

    chain.pay(address, SATOSHIS);
    chain.mine(6);
    Web.awaitWords(url, "Hello from hello-node!");

    TestCluster.await().until(() -> spendable() == 2 * SATOSHIS);
    mandala("ledger", "withdraw", PROVIDER, "--yes", "--key", id).ok();
    assertThat(chain.balance(PROVIDER)).isBetween(2 * SATOSHIS - 1000, 2 * SATOSHIS - 1);
    chain.mine(1);
    mandala("ledger", "audit").ok();
  }

  private static long spendable() throws IOException {
    var wallets = new ObjectMapper().readTree(mandala("ledger", "wallets", "-o", "json").ok());
    return wallets.at("/0/confirmedSatoshis").asLong();
  }

  /** Variables take precedence over the chart's values, and leave Helm's release as it is. */
  private static void overridePayments(Map<String, String> settings) {
    var bridge =
        TestCluster.client()
            .apps()
            .deployments()
            .inNamespace(TestCluster.SYSTEM)
            .withName("mandala-bridge");
    bridge.edit(
        deployment -> {
          var env =
              deployment.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv();
          env.removeIf(variable -> variable.getName().startsWith(PREFIX));
          settings.forEach((name, value) -> env.add(new EnvVar(PREFIX + name, value, null)));
          return deployment;
        });
    TestCluster.awaitDeployment("mandala-bridge");
    // A pod that drains still answers requests in the ledger, with its old settings.
    TestCluster.await()
        .until(
            () ->
                TestCluster.client()
                    .pods()
                    .inNamespace(TestCluster.SYSTEM)
                    .withLabel("app.kubernetes.io/component", "bridge")
                    .list()
                    .getItems()
                    .stream()
                    .noneMatch(pod -> pod.isMarkedForDeletion()));
  }

  /** With a key of its own, and no kubeconfig. */
  private static JsonNode tenant(String... arguments) throws IOException {
    var all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--remote", BRIDGE, "--output", "json"));
    var environment =
        Map.of(
            "XDG_CONFIG_HOME", home.toString(),
            "KUBECONFIG", "/nowhere",
            "MANDALA_STATE", "/nowhere");
    return new ObjectMapper().readTree(mandala(environment, all.toArray(String[]::new)).ok());
  }
}
