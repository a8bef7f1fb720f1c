package network.mandala.wallet.spend;

import static network.mandala.ledger.Fixtures.openAccount;
import static network.mandala.ledger.Fixtures.runSql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import network.mandala.accounting.money.Address;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.journal.KeyReused;
import network.mandala.ledger.journal.Portion;
import network.mandala.ledger.journal.Portion.Source;
import network.mandala.ledger.testing.Crash;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.ledger.wallet.Withdrawal;
import network.mandala.ledger.wallet.Withdrawal.State;
import network.mandala.ledger.wallet.WithdrawalRequest;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.chain.Transaction;
import network.mandala.wallet.chain.TxId;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.payment.Verifiers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WithdrawalsIT {
  private static final Address TO = Address.parse("1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH");

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private Ledger ledger;
  private Ledger failing;
  private PlayWallet play;
  private WalletJobs jobs;

  @BeforeEach
  void start() throws IOException {
    var settings = mysql.another();
    ledger = Ledger.open(settings);
    ledger.database().migrate();
    failing = Ledger.open(settings);
    play = new PlayWallet(ledger.database());
    jobs = jobs(ledger.database());
  }

  @AfterEach
  void theAuditIsClean() {
    var findings = ledger.audit(List.of()).run().findings();
    play.close();
    failing.close();
    ledger.close();
    assertThat(findings).isEmpty();
  }

  @Test
  void allThatIsConfirmedLeavesInOneValidTransaction() {
    var deposits = List.of(play.deposit(9000), play.deposit(1000));
    play.deposit(3);
    play.deposit(Network.MAIN, 700, "SEEN");
    play.deposit(Network.TEST, 800, "MINED");

    long id = request(null, null, null);
    turn();

    var paid = only(deposits.getFirst());
    assertThat(PlayWallet.evidence(paid, deposits).unchecked()).isZero();
    // 14 + 2 x 148 + 34 bytes at 100 for 1000.
    assertThat(paid.outputs()).extracting(TxOutput::satoshis).containsExactly(10_000L - 35);
    assertThat(paid.outputs().getFirst().script()).isEqualTo(TO.lockingScript());
    assertThat(get(id).state()).isEqualTo(State.SENT);
    mine(paid);
    assertThat(get(id).state()).isEqualTo(State.CONFIRMED);
    assertThat(play.funds().swept().value()).isEqualTo(9965);
  }

  @Test
  void aRepeatedRequestIsPaidOnceAndANewKeyWaitsForTheChange() {
    var deposit = play.deposit(9000);
    long first = request(null, 2000L, null);
    turn();

    assertThat(request(null, 2000L, null)).isEqualTo(first);
    long second = request(null, 2000L, "again");
    turn();
    assertThat(get(second).why()).contains("change of an earlier payment");
    mine(only(deposit));

    assertThat(request(null, 2000L, "again")).isEqualTo(second);
    assertThatThrownBy(() -> request(null, 2001L, "again")).isInstanceOf(KeyReused.class);
    var next = only(only(deposit));
    assertThat(PlayWallet.evidence(next, List.of(only(deposit))).unchecked()).isZero();
    mine(next);
    assertThat(request(null, 2000L, null)).isEqualTo(second);
    assertThat(play.funds().confirmed().value()).isEqualTo(9000 - 2 * (2000 + 23));
  }

  @Test
  void aRefundPaysWhatWasPaidAndGrantsOnlyIfTheProviderSaysSo() {
    var project = project(2000);
    ledger.journal().welcome(project, Satoshis.of(500));
    var deposits = List.of(play.deposit(9000), play.deposit(8000));

    assertThatThrownBy(() -> request(project, 2001L, null))
        .hasMessageContaining("500 sat are credit");
    request(project, null, null);
    turn();
    assertThat(balance(project)).isEqualTo(500);
    var grants = new Portion(null, Source.PAID_AND_GRANTED);
    ledger.wallets().withdraw(new WithdrawalRequest(TO, project, grants, "grants", "provider"));
    turn();

    assertThat(deposits)
        .extracting(deposit -> only(deposit).outputs().getFirst().satoshis())
        .containsExactly(2000L, 500L);
    assertThat(balance(project)).isZero();
  }

  @Test
  void aTestnetBalanceIsNotRefundedOnMainnet() {
    var project = project(Network.TEST, 2000);

    assertThatThrownBy(() -> request(project, null, null)).hasMessageContaining("is on testnet");
    assertThat(balance(project)).isEqualTo(2000);
  }

  @Test
  void aRefundThatCannotBePaidReturnsToTheBalance() {
    var project = project(2000);
    play.deposit(2000);
    long poor = request(project, null, null);
    turn();
    assertThat(get(poor).why()).contains("has 2000 sat to spend");
    assertThat(balance(project)).isEqualTo(2000);

    play.deposit(9000);
    long refused = request(project, null, null);
    jobs.runOnce();
    play.arc.refuses(new TxId(get(refused).transaction()), 465);
    turn();
    turn();
    assertThat(get(refused).why()).contains("the network refused it");
    assertThat(balance(project)).isEqualTo(2000);

    long forgotten = request(project, null, null);
    runSql(ledger, "update bridge_withdrawal set requested_at = '2020-01-01'");
    turn();
    assertThat(get(forgotten).why()).contains("three hours");
    assertThat(List.of(poor, refused, forgotten)).allMatch(id -> get(id).state() == State.FAILED);
    assertThat(balance(project)).isEqualTo(2000);
  }

  @Test
  void aRequestInARestoredLedgerIsNotPaidASecondTime() {
    var project = project(2000);
    var deposit = play.deposit(9000);
    play.deposit(8000);
    long id = request(project, null, null);
    turn();
    var paid = only(deposit);
    var archive = new JdbiArchive(ledger.database());
    var archived = (JdbiArchive.SpendRow) archive.unarchived(JdbiArchive.Kind.SPEND).getFirst();
    // As in a backup from before it was signed. Spends cannot be deleted, so this one is renamed.
    ledger
        .database()
        .inTransaction(
            tx ->
                tx.execute("update bridge_withdrawal set state = 'WAITING', spend_id = null")
                    + tx.execute("update bridge_coin set spend_id = null")
                    + tx.execute(
                        "update bridge_spend set txid = '', state = 'REFUSED', due_at = null"));

    jobs.runForWithdrawals(() -> assertThat(archive.recover(archived)).isTrue());

    assertThat(get(id).transaction()).isEqualTo(paid.id().hex());
    assertThat(play.funds().confirmed().value()).isEqualTo(8000);
    assertThat(balance(project)).isZero();
  }

  /** Command and bridge die at each of their statements in turn; both are started again. */
  @ParameterizedTest
  @EnumSource
  void noRefundIsPaidTwiceOrLost(Crash.How how) {
    var crash = Crash.in(failing.database(), mysql.settings());
    var dying = jobs(failing.database());
    int statement = 1;
    for (boolean crashed = true; crashed; statement++) {
      var project = project(700);
      var deposits = List.of(play.deposit(900), play.deposit(800));
      new JdbiUtxos(ledger.database(), keys()).collect();
      var refund = new WithdrawalRequest(TO, project, new Portion(300L, Source.PAID), null, "cli");
      crash.at(statement, how);
      try {
        failing.wallets().withdraw(refund);
        dying.runForWithdrawals(() -> {});
        dying.follow();
      } catch (RuntimeException e) {
        assertThat(e).as("that it dies").isNotInstanceOf(IllegalStateException.class);
      }
      crashed = crash.disarm();

      long id = ledger.wallets().withdraw(refund).withdrawal().id();
      play.makeDue();
      turn();
      assertThat(play.spending(deposits)).as("statement %d", statement).hasSize(1);
      mine(only(deposits.getFirst()));

      assertThat(get(id).state()).as("statement %d", statement).isEqualTo(State.CONFIRMED);
      assertThat(balance(project)).as("statement %d", statement).isEqualTo(400);
      assertThat(statement).isLessThan(80);
      play.hide();
    }
    assertThat(statement).as("statements that were tried").isGreaterThan(20);
  }

  private WalletJobs jobs(LedgerDatabase database) {
    return new WalletJobs(
        new WalletSettings(null, null, PlayWallet.RULES, 0, Duration.ofMinutes(1)),
        keys(),
        new Verifiers(play.chain, play.chain),
        database,
        MoneyMetrics.unseen());
  }

  private static WalletKeys keys() {
    return new WalletKeys(PlayWallet.NODE, List.of());
  }

  private void turn() {
    jobs.runForWithdrawals(() -> {});
    jobs.follow();
  }

  private void mine(Transaction transaction) {
    play.arc.says(transaction.id(), "MINED");
    play.makeDue();
    jobs.follow();
    turn();
  }

  private long request(@Nullable String project, @Nullable Long satoshis, @Nullable String key) {
    var portion = new Portion(satoshis, Source.PAID);
    var request = new WithdrawalRequest(TO, project, portion, key, "provider");
    return ledger.wallets().withdraw(request).withdrawal().id();
  }

  private Withdrawal get(long id) {
    return ledger.wallets().withdrawal(id);
  }

  private Transaction only(Transaction source) {
    var spending = play.spending(List.of(source));
    assertThat(spending).hasSize(1);
    return spending.getFirst();
  }

  private String project(long paid) {
    return project(Network.MAIN, paid);
  }

  private String project(Network network, long paid) {
    var id = UUID.randomUUID().toString().replace("-", "");
    openAccount(ledger, id, id, network);
    ledger.journal().credit(id, Satoshis.of(paid), id, "paid", "tenant");
    return id;
  }

  private long balance(String project) {
    return ledger.accounts().balance(project).value();
  }
}
