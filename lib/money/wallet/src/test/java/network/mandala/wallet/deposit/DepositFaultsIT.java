package network.mandala.wallet.deposit;

import static network.mandala.ledger.Fixtures.selectOne;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.identity.TokenKeys;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.journal.EntryQuery;
import network.mandala.ledger.testing.Crash;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.chain.StandInIndex.Lie;
import network.mandala.wallet.chain.TxId;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.payment.Payments;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is credited twice, or lost. */
class DepositFaultsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private DepositRig rig;
  private String project;
  private String address;

  @BeforeEach
  void start() throws IOException {
    rig = new DepositRig(mysql.ledger(), Network.MAIN);
    project = rig.project();
    address = rig.address(project);
  }

  @AfterEach
  void theAuditIsClean() {
    rig.close();
    assertThat(mysql.ledger().audit(List.of()).run().findings()).isEmpty();
  }

  @Test
  void aReorganizationThatKeepsThePaymentChangesNothing() {
    credited(1000);

    rig.chain.orphan(1);
    rig.chain.mine(2);
    rig.watch();

    assertThat(entries(project)).containsExactly(1000L);
  }

  @Test
  void aReorganizationThatDropsThePaymentReversesItUntilItIsMinedAgain() throws IOException {
    var paid = credited(1000);

    rig.chain.orphan(1);
    var dropped = rig.chain.drop(paid);
    rig.chain.mine(7);
    rig.watch();
    assertThat(entries(project)).containsExactly(-1000L, 1000L);
    assertThat(coins(paid)).isZero();

    rig.pass(Duration.ofDays(15));
    rig.watch();
    assertThat(rig.deposits.pending(project)).isEmpty();

    rig.chain.resend(dropped);
    rig.chain.mine(6);
    rig.watch();
    assertThat(entries(project)).containsExactly(1000L, -1000L, 1000L);
    assertThat(coins(paid)).isOne();
  }

  @ParameterizedTest
  @EnumSource(names = {"PROOFS", "BYTES", "AMOUNTS"})
  void aLyingIndexGetsNothingCreditedThatIsNotMined(Lie lie) {
    rig.chain.mine(1);
    rig.chain.pay(address, 1000);
    rig.index.tells(lie);
    rig.watch(Duration.ofSeconds(5));
    rig.deposits.markAwaited(address, rig.clock.instant());
    rig.watch(Duration.ofSeconds(30));
    assertThat(rig.index.asked()).anyMatch(asked -> asked.path().equals("/txs/hex"));
    assertThat(entries(project)).isEmpty();

    rig.chain.mine(1);
    rig.index.tells(lie == Lie.AMOUNTS ? lie : Lie.NONE);
    rig.watch();

    assertThat(entries(project)).containsExactly(1000L);
  }

  @Test
  void theIndexAloneCannotTakeACreditBack() {
    var paid = credited(1000);

    rig.index.tells(Lie.SILENCE);
    rig.chain.mine(5);
    rig.watch();

    assertThat(entries(project)).containsExactly(1000L);
    assertThat(coins(paid)).isOne();
  }

  @Test
  void headersThatLagDelayACreditAndReverseNone() {
    credited(1000);
    rig.chain.pay(address, 20);
    rig.chain.mine(1);

    rig.arcade.lags(3);
    rig.watch();
    assertThat(entries(project)).containsExactly(1000L);

    rig.arcade.lags(0);
    rig.watch();
    assertThat(entries(project)).containsExactly(20L, 1000L);
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 500, 401})
  void aRefusingIndexIsAskedLessOftenAndNothingIsLost(int status) {
    rig.chain.pay(address, 1000);
    rig.chain.mine(1);

    rig.index.fails(status);
    rig.watch(Duration.ofMinutes(4));
    assertThat(rig.index.asked()).hasSizeBetween(5, 10);
    assertThat(rig.metrics.counter("mandala.bridge.deposit.errors", "network", "main").count())
        .isEqualTo(rig.index.asked().size());

    rig.index.fails(0);
    rig.watch();
    assertThat(entries(project)).containsExactly(1000L);
  }

  @Test
  void aTransactionThatAlsoComesSignedCreditsEachOutputOnce() throws IOException {
    var payer = WalletKey.parse("22".repeat(32));
    var database = mysql.ledger().database();
    var topUps =
        new Payments(
                rig.keys,
                new TokenKeys(List.of(new byte[TokenKeys.BYTES])),
                Duration.ofMinutes(15),
                rig.verifiers(),
                database,
                (_, _) -> {},
                MoneyMetrics.unseen(),
                Clock.systemUTC(),
                new SecureRandom())
            .topUps();
    var prefix = topUps.ask(payer.publicKey(), project, 300);
    var key = PaymentKeys.payable(payer.with(DepositRig.KEY.publicKey()), prefix, "suffix");
    var both =
        rig.chain.pay(
            List.of(new TxOutput(300, PaymentKeys.lockingScript(key)), rig.chain.to(address, 40)));
    var plain = credited(1000);

    topUps.pay(payer.publicKey(), project, Network.MAIN, 300, header(prefix, "suffix", both));
    assertThatThrownBy(
            () ->
                topUps.pay(
                    payer.publicKey(),
                    project,
                    Network.MAIN,
                    1000,
                    header("deposit", project, plain)))
        .hasMessageContaining("does not pay to the key of this request");
    rig.deposits.notice(project, Network.MAIN, both.hex(), rig.clock.instant());
    rig.deposits.notice(project, Network.MAIN, plain.hex(), rig.clock.instant());
    rig.chain.mine(5);
    rig.watch();
    rig.sweep();

    assertThat(entries(project)).containsExactlyInAnyOrder(300L, 40L, 1000L);
    assertThat(rig.chain.balance(rig.provider)).isBetween(1250L, 1339L);
  }

  /** Each round pays anew, and the watcher dies one statement later. */
  @ParameterizedTest
  @EnumSource(names = {"BEFORE", "AFTER"})
  void aKillAtAnyStatementEndsInOneCreditAndOneCoin(Crash.How how) {
    try (var database = LedgerDatabase.open(mysql.settings())) {
      var crash = Crash.in(database, mysql.settings());
      int statement = 0;
      boolean crashed = true;
      while (crashed) {
        long before = rig.balance(project);
        var paid = rig.chain.pay(address, 100);
        rig.chain.mine(6);
        rig.pass(Duration.ofMinutes(2));
        var doomed = rig.replica(database);
        crash.at(++statement, how);
        try {
          watchUntilSettled(doomed, paid);
        } catch (Crash.Injected e) {
          // The process is gone, and another takes over when its lease has expired.
        }
        crashed = crash.disarm();
        doomed.close();
        rig.sql("update deposit_watcher set leased_until = '2000-01-01'");
        rig.pass(Duration.ofMinutes(2));
        try (var successor = rig.replica(mysql.ledger().database())) {
          watchUntilSettled(successor, paid);
        }

        assertThat(rig.balance(project)).as("statement %d", statement).isEqualTo(before + 100);
        assertThat(coins(paid)).as("statement %d", statement).isOne();
        rig.chain.drop(paid);
        assertThat(statement).isLessThan(200);
      }
      assertThat(statement).as("statements that were tried").isGreaterThan(25);
    }
  }

  private void watchUntilSettled(Deposits replica, TxId paid) {
    int steps = 0;
    do {
      rig.step(replica);
    } while (coins(paid) == 0 && ++steps < 50);
  }

  private TxId credited(long satoshis) {
    var paid = rig.chain.pay(address, satoshis);
    rig.chain.mine(1);
    rig.watch(Duration.ofSeconds(10));
    assertThat(entries(project)).contains(satoshis);
    return paid;
  }

  private String header(String prefix, String suffix, TxId paid) {
    return "{\"derivationPrefix\": \"%s\", \"derivationSuffix\": \"%s\", \"transaction\": \"%s\"}"
        .formatted(prefix, suffix, Base64.getEncoder().encodeToString(rig.chain.atomicBeef(paid)));
  }

  /** Newest first. */
  private static List<Long> entries(String project) {
    return mysql.ledger().journal().entries(project, EntryQuery.latest(9)).stream()
        .map(entry -> entry.amount().value())
        .toList();
  }

  private static int coins(TxId paid) {
    return selectOne(
        mysql.ledger(), int.class, "select count(*) from bridge_coin where txid = ?", paid.hex());
  }
}
