package network.mandala.ledger.journal;

import static network.mandala.ledger.Fixtures.openAccount;
import static network.mandala.ledger.Fixtures.runSql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.journal.Portion.Source;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TransfersIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private Ledger ledger;

  @BeforeEach
  void open() {
    ledger = Ledger.open(mysql.another());
    ledger.database().migrate();
  }

  @AfterEach
  void theAuditIsClean() {
    try (var closing = ledger) {
      assertThat(closing.audit(List.of()).run().findings()).isEmpty();
    }
  }

  @Test
  void aKeyMovesOnceAndMeansOneTransfer() {
    var from = project(Network.MAIN, 1000);
    var to = project(Network.MAIN, 0);
    var other = project(Network.MAIN, 50);

    var first = transfer(from, to, 300L, "k");

    assertThat(transfer(from, to, 300L, "k")).isEqualTo(first);
    assertThatThrownBy(() -> transfer(from, to, 301L, "k")).isInstanceOf(KeyReused.class);
    assertThatThrownBy(() -> transfer(from, other, 300L, "k")).isInstanceOf(KeyReused.class);
    transfer(other, to, null, "k");
    assertThat(List.of(balance(from), balance(to), balance(other))).containsExactly(700L, 350L, 0L);
  }

  @Test
  void welcomeCreditAndVouchersStayEvenWhenPaidMoneyPassesThrough() {
    var collector = project(Network.MAIN, 100);
    var fresh = project(Network.MAIN, 0);
    ledger.journal().welcome(fresh, Satoshis.of(1000));
    ledger.journal().credit(fresh, Satoshis.of(500), "voucher:1:1", "Voucher 1", "tenant");

    transfer(collector, fresh, null, "in");
    transfer(fresh, collector, null, "back");

    assertThat(balance(collector)).isEqualTo(100);
    assertThatThrownBy(() -> transfer(fresh, collector, 1L, "more"))
        .hasMessageContaining("has 0 sat to move, not 1; 1500 sat are credit");
  }

  @Test
  void aPaymentThatWasDeductedDoesNotLeaveInTheFormOfAGrant() {
    var from = project(Network.MAIN, 900);
    var to = project(Network.MAIN, 0);
    ledger.journal().welcome(from, Satoshis.of(1000));

    ledger.journal().deductPaid(from, Satoshis.of(800), "k1", "refunded by hand", "provider");

    assertThat(transfer(from, to, null, "k2").amount().value()).isEqualTo(-100);
    assertThat(balance(from)).isEqualTo(1000);
  }

  @Test
  void aGrantThatTheProviderMovesIsStillAGrant() {
    var from = project(Network.MAIN, 100);
    var to = project(Network.MAIN, 0);
    ledger.journal().welcome(from, Satoshis.of(1000));
    ledger.journal().credit(from, Satoshis.of(500), "voucher:1:1", "Voucher 1", "tenant");

    var all = new Portion(null, Source.PAID_AND_GRANTED);
    ledger.journal().transfer(new Transfer(from, to, all, "k", "provider"));

    assertThat(balance(to)).isEqualTo(1600);
    assertThat(transfer(to, from, null, "k").amount().value()).isEqualTo(-100);
    assertThat(transfer(from, to, null, "again").amount().value()).isEqualTo(-100);
  }

  @Test
  void nothingGoesToAnotherNetworkOrToADeletedProject() {
    var test = project(Network.TEST, 1000);
    var main = project(Network.MAIN, 1000);
    var deleted = project(Network.MAIN, 40);
    ledger.projects().close(deleted, Instant.EPOCH);

    assertThatThrownBy(() -> transfer(test, main, 1L, "k")).hasMessageContaining("networks");
    assertThatThrownBy(() -> transfer(main, deleted, 1L, "k")).hasMessageContaining("is deleted");
    assertThatThrownBy(() -> transfer(main, main, 1L, "k")).hasMessageContaining("itself");
    transfer(deleted, main, null, "k");
    assertThat(balance(main)).isEqualTo(1040);
  }

  @Test
  void aPaymentThatMayBeReversedDoesNotMove() {
    var from = project(Network.MAIN, 1000);
    var to = project(Network.MAIN, 0);
    runSql(
        ledger,
        """
                    insert into bridge_payment (txid, output, prefix, suffix, sender, network,
                      project_id, required, satoshis, state, why, credit_entry, received_at)
                    values ('t', 0, 'p', 's', 'k', 'main', ?, 800, 800, 'SEEN', '', 1, utc_timestamp())
                    """,
        from);

    assertThatThrownBy(() -> transfer(from, to, 201L, "k"))
        .hasMessageContaining("has 200 sat to move, not 201; 800 sat can move once");
  }

  @Test
  void aDepositMovesOnlyWhenNoReorganizationCanUndoIt() {
    var from = project(Network.MAIN, 1000);
    var to = project(Network.MAIN, 0);
    execute(
        """
        insert into deposit (network, txid, output, address, project_id, satoshis, state, needed,
          confirmations, credit_entry, seen_at, due_at)
        values ('main', 'credited', 0, 'a', '%1$s', 800, 'OPEN', 1, 1, 1, now(), now()),
          ('main', 'unmined', 0, 'a', '%1$s', 50, 'OPEN', 1, 0, null, now(), now())
        """
            .formatted(from));

    assertThatThrownBy(() -> transfer(from, to, 201L, "k"))
        .hasMessageContaining("has 200 sat to move, not 201; 800 sat can move once");

    execute("update deposit set state = 'SETTLED' where txid = 'credited'");
    assertThat(transfer(from, to, null, "k").amount().value()).isEqualTo(-1000);
  }

  @Test
  void aStatementNamesTransfersRefundsAndVouchers() {
    var from = project(Network.MAIN, 1000);
    ledger.journal().credit(from, Satoshis.of(500), "voucher:1:1", "Voucher 1", "tenant");
    ledger.journal().adjust(from, Satoshis.of(7), "gift", "gift", "provider");
    transfer(from, project(Network.MAIN, 0), 300L, "k");
    var some = new Portion(40L, Source.PAID);
    ledger.database().inTransaction(tx -> JdbiMoves.refund(tx, from, some, "k", "a", "provider"));

    var kinds = new HashMap<String, Long>();
    ledger.journal().entries(from, EntryQuery.latest(10)).stream()
        .map(entry -> YearMonth.from(entry.at().atOffset(ZoneOffset.UTC)))
        .distinct()
        .flatMap(month -> ledger.statements().ofProject(from, month).kinds().entrySet().stream())
        .forEach(kind -> kinds.merge(kind.getKey(), kind.getValue().tenantFunds(), Long::sum));

    assertThat(kinds)
        .isEqualTo(
            Map.of(
                "TOP_UP",
                1000L,
                "VOUCHER",
                500L,
                "ADJUSTMENT",
                7L,
                "TRANSFER",
                -300L,
                "REFUND",
                -40L));
  }

  @Test
  void concurrentTransfersInBothDirectionsNeverOverdraw() throws Exception {
    var one = project(Network.MAIN, 250);
    var two = project(Network.MAIN, 0);
    var attempts = new ArrayList<Callable<Long>>();
    for (int i = 0; i < 24; i++) {
      var key = "k" + i;
      boolean back = i % 3 == 0;
      attempts.add(
          () -> {
            try {
              return transfer(back ? two : one, back ? one : two, 100L, key).balanceAfter().value();
            } catch (MoveRefused e) {
              return 0L;
            }
          });
    }

    try (var threads = Executors.newFixedThreadPool(4)) {
      for (var left : threads.invokeAll(attempts)) {
        assertThat(left.get()).isNotNegative();
      }
    }
    assertThat(balance(one) + balance(two)).isEqualTo(250);
  }

  private Entry transfer(String from, String to, Long satoshis, String key) {
    var portion = new Portion(satoshis, Source.PAID);
    return ledger.journal().transfer(new Transfer(from, to, portion, key, "owner"));
  }

  private String project(Network network, long paid) {
    var id = UUID.randomUUID().toString().replace("-", "");
    openAccount(ledger, id, id, network);
    if (paid > 0) {
      ledger.journal().credit(id, Satoshis.of(paid), id, "paid", "tenant");
    }
    return id;
  }

  private void execute(String sql) {
    ledger.database().inTransaction(tx -> tx.execute(sql));
  }

  private long balance(String project) {
    return ledger.accounts().balance(project).value();
  }
}
