package network.mandala.admin.ledger;

import static network.mandala.cli.payment.Provider.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.Main;
import network.mandala.cli.connection.Target;
import network.mandala.cli.payment.Payee;
import network.mandala.cli.payment.Provider;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import network.mandala.wallet.chain.StandInArcade;
import network.mandala.wallet.chain.StandInChain;
import network.mandala.wallet.chain.StandInIndex;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Paying, moving and paying back, by command: a real bridge and ledger, and the stand-in chain. */
class PaymentCommandsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String TENANT = "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH";
  private static final String PROVIDER = "1cMh228HTCiwS8ZsaakH8A8wze1JR5ZsP";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir static Path folder;
  private static final StandInChain chain = new StandInChain(Network.MAIN);
  private static StandInIndex index;
  private static StandInArcade arcade;
  private static Provider provider;

  @BeforeAll
  static void start() throws IOException {
    index = new StandInIndex(chain, InetAddress.getLoopbackAddress(), Clock.systemUTC());
    arcade = new StandInArcade(chain, InetAddress.getLoopbackAddress());
    provider = new Provider(api, mysql.another(), folder);
    provider.startBridge(
        "payments: {deposits: {interval: 12s, requestsPerSecond: 2}, main: {arcUrl: '%1$s', headersUrl: '%1$s', indexUrl: '%2$s'}}"
            .formatted(arcade.url(), index.url()));
    var deposits = new JdbiDeposits(provider.ledger().database());
    await().atMost(PATIENCE).until(() -> deposits.findPayers(Network.MAIN).isPresent());
  }

  @AfterEach
  void theAuditIsClean() {
    assertThat(provider.ledger().audit(List.of()).run().findings()).isEmpty();
  }

  @AfterAll
  static void stop() {
    provider.close();
    index.close();
    arcade.close();
  }

  @Test
  void aTopUpThatTheProviderDoesNotOfferNamesItsContact(@TempDir Path own) throws IOException {
    try (var without = new Provider(api, mysql.another(), own)) {
      without.startBridge("public: {contact: help@node.test}");
      without.createProject("c7", "shop");

      for (var words : List.of("shop", "shop --lightning 5000", "unknown")) {
        assertThat(without.asKey("c7", "project topup " + words).failed())
            .contains("You can reach the provider at help@node.test");
      }
    }
  }

  @Test
  void ownerAndStrangerSeeTheAddressThePendingPaymentAndTheCredit() throws Exception {
    var id = provider.createProject("b1", "shop");
    var address = address("b1", "shop");
    var owner = new StringWriter();
    var stranger = new StringWriter();

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var ownerWaits = threads.submit(() -> topUp("shop", "b1.key", owner));
      var strangerWaits = threads.submit(() -> topUp(id, "no.key", stranger));
      awaitOutput(owner, "waiting for a payment to " + address);
      awaitOutput(stranger, "waiting for a payment to " + address);
      var txid = chain.pay(address, 7000).hex();
      awaitOutput(owner, "7000 sat in transaction " + txid + ": 0 of 1 confirmations");
      chain.mine(1);

      assertThat(List.of(ownerWaits.get(), strangerWaits.get())).containsOnly(0);
    }
    assertThat(owner.toString())
        .contains("█", "\n  " + address + "\n", "credited 7000 sat to project shop");
    assertThat(stranger.toString()).contains("not signed in", "credited 7000 sat");
    assertThat(provider.balance(id)).isEqualTo(7000);
    assertThat(address("b2", id)).as("with another's key").isEqualTo(address);
    assertThat(provider.asKey("b2", "project topup shop").failed())
        .contains("has no address for a project shop");
  }

  @Test
  void aKubeconfigGetsTheAddressOfItsOwnProjectAndOfAnother() throws IOException {
    var own = provider.createProject("b3", "own");
    var other = provider.createProject("b3", "other");
    var namespace = "mandala-project-" + own;
    var addresses = List.of(address("b3", own), address("b3", other));
    grantConfigMapsAndSecrets(namespace, "tenant");
    var config = new ConfigBuilder(api.configAs("tenant")).withNamespace(namespace).build();
    var said = new StringWriter();
    var console =
        new Console(
            new PrintWriter(said), new PrintWriter(said), OutputFormat.TEXT, Clock.systemUTC());

    try (var tenant =
        new Target.Cluster(new KubernetesClientBuilder().withConfig(config).build())) {
      assertThat(Payee.find(tenant, own, console).first().address())
          .isEqualTo(addresses.getFirst());
      assertThat(said.toString()).isEmpty();
      assertThat(Payee.find(tenant, other, console).first().address())
          .isEqualTo(addresses.getLast());
    }
    assertThat(provider.asProvider("project topup --no-wait " + own).ok())
        .contains(addresses.getFirst());
  }

  @Test
  void whatCannotWorkIsSaid() throws IOException {
    provider.createProject("b5", "odd");
    var elsewhere = chain.pay(address("b5", provider.createProject("b5", "even")), 900).hex();

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(
                        provider
                            .asKey("b5", "project topup odd --timeout 1s --txid " + elsewhere)
                            .failed())
                    .contains("pays nothing to"));
    assertThat(provider.asKey("b5", "project topup odd --lightning 5").failed())
        .contains("takes no Lightning");
    assertThat(provider.asKey("b5", "project topup odd --txid abc").err())
        .contains("64 hexadecimal");
    assertThat(provider.asKey("b5", "project topup odd --lightning 0.5").err())
        .contains("not an amount");
    assertThat(provider.asProvider("ledger withdraw " + TENANT.replace('H', 'J')).failed())
        .contains("checksum");
    assertThat(
            provider.asProvider("ledger withdraw -y mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r").failed())
        .contains("nothing was paid", "cannot broadcast on testnet");
  }

  @Test
  void onlyAnOwnerTransfersAndOnlyWhatWasPaid() throws IOException {
    var from = provider.createProject("b6", "old");
    var to = provider.createProject("b6", "new");
    provider.asProvider("ledger credit --reason paid " + from + " 1000").ok();
    provider.ledger().journal().welcome(from, Satoshis.of(500));
    var admin = WalletKey.parse("b7".repeat(32)).publicKey().hex();
    provider.asKey("b6", "project admin add old --role admin " + admin).ok();

    for (int i = 0; i < 2; i++) {
      assertThat(provider.asKey("b6", "project transfer old new 300 -y --key k").ok())
          .isEqualTo("moved 300 sat from old to new; 1200 sat are left");
    }
    assertThat(provider.asKey("b7", "project transfer -y " + from + " " + to).failed())
        .contains("(403)");
    assertThat(provider.asKey("b6", "project transfer old nwe -y").failed())
        .contains("no project nwe");
    assertThat(provider.asKey("b6", "project transfer old new 701 -y").failed())
        .contains("has 700 sat to move");
    assertThat(provider.asKey("b6", "project transfer old new -y").ok())
        .startsWith("moved 700 sat");
    assertThat(provider.asProvider("ledger transfer --include-granted " + from + " " + to).ok())
        .startsWith("moved 500 sat");
    assertThat(provider.balance(to)).isEqualTo(1500);
  }

  @Test
  void aFirstDepositStartsOneProjectOnly() throws IOException {
    var from = provider.createProject("c9", "first");
    var to = provider.createProject("c9", "second");
    FieldManager.CLI.merge(
        api.client().resources(Project.class).withName(from),
        Map.of(
            "metadata",
            Map.of("annotations", Map.of(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, "900"))));
    provider.asProvider("ledger credit --reason paid " + from + " 1000").ok();

    assertThat(provider.asKey("c9", "project transfer first second -y").ok())
        .startsWith("moved 100 sat");
    assertThat(provider.asKey("c9", "project transfer first second 1 -y").failed())
        .contains("900 sat are left of the first deposit");
    assertThat(provider.asProvider("ledger transfer " + from + " " + to).ok())
        .startsWith("moved 900 sat");
  }

  @Test
  void theProviderRefundsAndWithdrawsADeposit() throws IOException {
    var id = provider.createProject("b8", "done");
    var address = address("b8", "done");
    chain.pay(address, 900_000);
    chain.pay(address, 800_000);
    chain.mine(6);
    await()
        .atMost(PATIENCE)
        .until(
            () -> provider.ledger().wallets().funds().getFirst().confirmed().value() >= 1_700_000);

    var refund = provider.asProvider("ledger refund -y " + id + " " + TENANT + " 2500");
    var again = provider.asProvider("ledger refund -y " + id + " " + TENANT + " 2500");
    var withdrawn = json(provider.asProvider("ledger withdraw -y -o json " + PROVIDER));
    chain.mine(1);

    assertThat(refund.ok()).startsWith("paid 2500 sat to " + TENANT).isEqualTo(again.ok());
    assertThat(again.err()).contains("requested before");
    assertThat(chain.balance(TENANT)).isEqualTo(2500);
    assertThat(chain.balance(PROVIDER))
        .isEqualTo(withdrawn.path("satoshis").asLong())
        .isGreaterThan(799_000);
    assertThat(provider.balance(id)).isEqualTo(1_697_500);
  }

  private static String address(String key, String project) throws IOException {
    return json(provider.asKey(key, "project topup --no-wait -o json " + project))
        .path("address")
        .asText();
  }

  /** Both streams can be read while it runs. */
  private static int topUp(String project, String keyFile, StringWriter output) {
    var words =
        new String[] {
          "project",
          "topup",
          project,
          "--timeout=3m",
          "--remote=" + provider.url(),
          "--key-file=" + folder.resolve(keyFile)
        };
    return Main.commandLine(words)
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(output))
        .execute(words);
  }

  private static void awaitOutput(StringWriter output, String text) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(output.toString()).contains(text));
  }

  /** What signing in at the bridge needs of the tenant's role. */
  private static void grantConfigMapsAndSecrets(String namespace, String user) {
    var role =
        new RoleBuilder()
            .withNewMetadata()
            .withName(user)
            .withNamespace(namespace)
            .endMetadata()
            .addNewRule()
            .withApiGroups("")
            .withResources("configmaps", "secrets")
            .withVerbs("*")
            .endRule()
            .build();
    var binding =
        new RoleBindingBuilder()
            .withMetadata(role.getMetadata())
            .withNewRoleRef("rbac.authorization.k8s.io", "Role", user)
            .addNewSubject()
            .withKind("User")
            .withName(user)
            .endSubject()
            .build();
    api.client().resource(role).create();
    api.client().resource(binding).create();
    try (var client = new KubernetesClientBuilder().withConfig(api.configAs(user)).build()) {
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> client.secrets().inNamespace(namespace).list() != null);
    }
  }
}
