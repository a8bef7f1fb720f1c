package network.mandala.admin.ledger;

import static network.mandala.cli.payment.Provider.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.testing.NodeProgram;
import network.mandala.bridge.testing.ToolboxWallet;
import network.mandala.cli.CommandRun;
import network.mandala.cli.payment.Provider;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.wallet.chain.MockChainServices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code project topup --wallet} with the published wallet, a real bridge and a real ledger. */
class WalletToolboxIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final WalletKey PAYER = WalletKey.parse("d0".repeat(32));
  private static final String OWNER = "d1";
  private static final String REFUNDED = "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private Provider provider;
  @AutoClose private MockChainServices chain;
  @AutoClose private ToolboxWallet wallet;
  private String project;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    assumeTrue(NodeProgram.isAvailable(), "there is no node on this machine");
    wallet = ToolboxWallet.onFreePort(PAYER, Network.MAIN);
    chain = new MockChainServices(wallet);
    provider = new Provider(api, mysql.another(), folder);
    provider.startBridge(
        "payments: {deposits: {interval: 2s, requestsPerSecond: 50}, main: %s}"
            .formatted(Json.text(chain.urls())));
    var deposits = new JdbiDeposits(provider.ledger().database());
    await().atMost(PATIENCE).until(() -> deposits.findPayers(Network.MAIN).isPresent());
    project = provider.createProject(OWNER, "till-" + UUID.randomUUID());
  }

  @AfterEach
  void theAuditIsClean() {
    if (provider != null) {
      assertThat(provider.ledger().audit(List.of()).run().findings()).isEmpty();
    }
  }

  @Test
  void paymentsCountOnceTheyAreMinedAndTheChainAcceptsTheirRefund() throws IOException {
    var first = json(pay(wallet, 4000)).path("txid").asText();
    assertThat(provider.balance(project)).isZero();

    chain.mine(1);
    pay(wallet, 900_000).ok();
    chain.mine(6);

    var awaited =
        provider.asKey(
            OWNER, "project topup %s --timeout 3m -o json --txid %s".formatted(project, first));
    assertThat(json(awaited).path("creditedSatoshis").asLong()).isEqualTo(4000);
    await()
        .atMost(PATIENCE)
        .until(() -> provider.ledger().wallets().funds().getFirst().confirmed().value() == 904_000);
    assertThat(provider.balance(project)).isEqualTo(904_000);
    assertThat(wallet.payments()).containsExactly(4000L, 900_000L);

    provider.asProvider("ledger refund -y " + project + " " + REFUNDED + " 2500").ok();
    assertThat(chain.balance(REFUNDED)).isEqualTo(2500);
  }

  @Test
  void aPaymentThatTheWalletOrTheChainRefusesIsExplainedAndNotCredited() throws IOException {
    try (var testnet = ToolboxWallet.onFreePort(PAYER, Network.TEST)) {
      assertThat(pay(testnet, 1000).failed()).contains("on 'testnet': nothing was paid");
      assertThat(testnet.payments()).isEmpty();
    }
    assertThat(pay(wallet, 2_000_000_000).failed())
        .contains("the wallet refused (400): Insufficient funds");

    wallet.spendElsewhere();
    assertThat(pay(wallet, 1000).failed())
        .contains("could not broadcast", "its history before you pay again");

    chain.mine(1);
    var address = json(provider.asKey(OWNER, "project topup --no-wait -o json " + project));
    assertThat(chain.balance(address.path("address").asText())).isZero();
    assertThat(provider.balance(project)).isZero();
  }

  private CommandRun pay(ToolboxWallet payer, long satoshis) throws IOException {
    var words = "project topup %s --no-wait -o json --wallet-url %s --wallet %d";
    return provider.asKey(OWNER, words.formatted(project, payer.url(), satoshis));
  }
}
