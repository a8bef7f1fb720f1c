package network.mandala.ledger.journal;

import static network.mandala.ledger.Fixtures.NOON;
import static network.mandala.ledger.Fixtures.registered;
import static network.mandala.ledger.Fixtures.sat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.UUID;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What may leave a project that has both paid money and granted credit. */
class GrantedCreditIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private Ledger ledger;
  private String project;

  @BeforeEach
  void register() {
    ledger = mysql.ledger();
    project = registered(ledger, "granted");
  }

  @Test
  void aPaymentAfterASpentVoucherCanLeaveWhole() {
    ledger.journal().credit(project, sat(500_000), "voucher:" + newKey(), "Voucher", "tenant");
    spend(500_000);
    pay(100_000);

    assertThat(refund(null, Portion.Source.PAID).amount()).isEqualTo(sat(-100_000));
  }

  @Test
  void chargesUseGrantedCreditFirst() {
    pay(5000);
    ledger.journal().welcome(project, sat(1000));
    spend(1200);

    assertThat(refund(null, Portion.Source.PAID).amount()).isEqualTo(sat(-4800));
  }

  @Test
  void aRefundWithGrantsTakesPaidMoneyFirstAndLeavesLaterPaymentsFree() {
    pay(100);
    ledger.journal().welcome(project, sat(1000));
    refund(700L, Portion.Source.PAID_AND_GRANTED);
    pay(50);

    assertThat(refund(null, Portion.Source.PAID).amount()).isEqualTo(sat(-50));
  }

  @Test
  void aRefundThatFailsReturnsEachPartAsItWas() {
    pay(100);
    ledger.journal().welcome(project, sat(1000));
    var failed = refund(700L, Portion.Source.PAID_AND_GRANTED);
    spend(400);

    ledger.journal().reverse(failed.id(), "not paid", "bridge");

    assertThat(refund(null, Portion.Source.PAID).amount()).isEqualTo(sat(-100));
  }

  @Test
  void aKeyIsFundedFromPaidMoneyOnly() {
    ledger.journal().welcome(project, sat(1000));
    ledger.journal().credit(project, sat(1000), "voucher:" + newKey(), "Voucher", "tenant");
    pay(499);
    assertThat(fundKey(500)).isEmpty();

    pay(1);

    assertThat(fundKey(500)).isPresent();
  }

  @Test
  void aPaymentThatMayBeReversedFundsNoKeyAndIsNotTakenForAGrant() {
    ledger.journal().welcome(project, sat(300));
    pay(800);
    execute(
        """
        insert into deposit (network, txid, output, address, project_id, satoshis, state, needed,
          confirmations, credit_entry, seen_at, due_at)
        values ('test', ?, 0, 'a', ?, 800, 'OPEN', 1, 1, 1, now(), now())
        """,
        project,
        project);
    assertThat(fundKey(500)).isEmpty();
    assertThat(refund(null, Portion.Source.PAID_AND_GRANTED).amount()).isEqualTo(sat(-300));

    execute("delete from deposit where txid = ?", project);

    assertThat(refund(null, Portion.Source.PAID).amount()).isEqualTo(sat(-800));
  }

  @Test
  void aHoldThatIsReleasedTurnsNoGrantIntoMoney() {
    pay(1000);
    spend(1000);
    ledger.journal().welcome(project, sat(100));

    ledger.holds().release(ledger.holds().reserve(project, sat(100), newKey(), NOON).id());

    assertThatThrownBy(() -> refund(null, Portion.Source.PAID))
        .hasMessageContaining("has 0 sat to move; 100 sat are credit");
  }

  private void pay(long satoshis) {
    ledger.journal().credit(project, sat(satoshis), newKey(), "paid", "tenant");
  }

  private void spend(long satoshis) {
    var hold = ledger.holds().reserve(project, sat(satoshis), newKey(), NOON);
    ledger.holds().capture(hold.id(), sat(satoshis), "job", "operator");
  }

  private Entry refund(Long satoshis, Portion.Source source) {
    var portion = new Portion(satoshis, source);
    return ledger
        .database()
        .inTransaction(tx -> JdbiMoves.refund(tx, project, portion, newKey(), "a", "provider"));
  }

  private Optional<Entry> fundKey(long satoshis) {
    return ledger
        .database()
        .inTransaction(tx -> JdbiTopUps.fund(tx, project, sat(satoshis), newKey(), "", ""));
  }

  private void execute(String sql, Object... arguments) {
    ledger.database().inTransaction(tx -> tx.execute(sql, arguments));
  }

  private static String newKey() {
    return UUID.randomUUID().toString();
  }
}
