package network.mandala.ledger.call;

import static network.mandala.ledger.Fixtures.sat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.call.CallBooks.Party;
import network.mandala.ledger.hold.HoldSettled;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds for several calls. */
class CallReservationsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private final CallBooks books = new CallBooks(mysql.ledger());
  private final CallPayments payments = books.payments();
  private final Party caller = books.project(1_000_000);
  private final Party seller = books.project(0);

  @AfterEach
  void audit() {
    books.requireCleanAudits();
  }

  @Test
  void reportsInAnyOrderAndRepeatedChargeEachCallOnceWithTheReceiptThatItsCallerGot() {
    var random = new Random(1);
    var delivered = new ArrayList<CallReceipt>();
    var reports = new ArrayList<Runnable>();
    for (int i = 0; i < 20; i++) {
      var call = call(caller, random.nextInt(1, 20));
      var receipts = payments.hold(call, random.nextInt(1, 30));
      assertThat(payments.hold(call, 5)).isEqualTo(receipts);
      int early = random.nextInt(receipts.size() + 1);
      int running = random.nextInt(receipts.size() - early + 1);
      int all = early + random.nextInt(running + 1);
      reports.addAll(Collections.nCopies(2, () -> payments.charge(call.id(), early, running)));
      reports.addAll(Collections.nCopies(2, () -> payments.charge(call.id(), all, 0)));
      delivered.addAll(receipts.subList(0, all));
    }
    Collections.shuffle(reports, random);

    reports.forEach(Runnable::run);

    assertThat(books.receipts(seller))
        .map(RecordedCall::receipt)
        .containsExactlyInAnyOrderElementsOf(delivered)
        .map(one -> one.body().callId())
        .doesNotHaveDuplicates();
    assertThat(books.balance(caller))
        .isEqualTo(1_000_000 - delivered.stream().mapToLong(one -> one.body().satoshis()).sum());
    assertThat(books.balance(seller))
        .isEqualTo(delivered.stream().mapToLong(one -> one.body().earnedSatoshis()).sum());
  }

  @Test
  void laterCallsMakeUpForTheShareThatOverlappingOnesRoundedAway() {
    var overlapping =
        Collections.nCopies(30, caller).stream().map(from -> books.hold(from, seller, 1)).toList();
    overlapping.forEach(payments::capture);

    for (int i = 0; i < 10; i++) {
      books.pay(caller, seller, 1);
    }

    assertThat(books.balance(seller)).isEqualTo(36);
  }

  @ParameterizedTest
  @ValueSource(strings = {"balance", "limit", "month", "day"})
  void reservationsTakeATenthAndAreNoReasonToSayThatMoneyIsMissing(String bound) {
    var limits =
        new KeyLimits(
            0,
            sat(bound.equals("month") ? 1000 : 0),
            sat(bound.equals("day") ? 1000 : 0),
            sat(1000),
            List.of());
    var payer = books.project(bound.equals("balance") ? 1000 : 50_000, limits);
    books.ledger().spendingLimits().set(payer.id(), bound.equals("limit") ? 1000L : null);
    var first = call(payer, 10);

    assertThat(payments.hold(first, 100)).hasSize(10);
    assertThat(payments.hold(call(payer, 10), 100)).hasSize(1);

    assertThat(books.ledger().accounts().funds(payer.id()).heldForCalls()).isEqualTo(sat(110));
    assertThatThrownBy(() -> books.hold(payer, seller, 990))
        .hasMessageContaining("for other calls");
    assertThatThrownBy(() -> books.hold(payer, seller, 991)).isNotInstanceOf(CallRefused.class);
    payments.charge(first.id(), 2, 0);
    assertThatThrownBy(() -> books.hold(payer, seller, 971)).isNotInstanceOf(CallRefused.class);
    books.pay(payer, seller, 970);
  }

  @Test
  void whatADeadProxyLeftReturnsAndNoMoreIsChargedThanIsHeld() {
    var call = call(caller, 10);
    assertThat(payments.hold(call, 5000)).hasSize(CallPayments.MAX_CALLS);
    payments.charge(call.id(), 3, 2);
    assertThat(books.held(caller)).isEqualTo(20);
    assertThatThrownBy(() -> payments.charge(call.id(), 6, 0))
        .hasMessageContaining("does not cover");

    payments.expire(CallBooks.LATER);

    assertThatThrownBy(() -> payments.charge(call.id(), 5, 0)).isInstanceOf(HoldSettled.class);
    assertThat(books.balance(caller)).isEqualTo(1_000_000 - 30);
  }

  @Test
  void aHoldOfAnEarlierReleaseIsCharged() {
    var id = books.hold(caller, seller, 10);
    var forget =
        "update hold set calls = null, charged_calls = null, price = null, share_basis_points = null, share_carry = null where project_id = ?";
    books.ledger().database().read(sql -> sql.execute(forget, caller.id()));

    assertThat(payments.findReceipt(id)).isPresent().isEqualTo(payments.capture(id));
    assertThat(books.balance(seller)).isEqualTo(9);
  }

  @Test
  void aPathIsStoredAsItWasSigned() {
    var path = "/grüße/😀'\"\\";
    var call =
        new NewCall(
            CallBooks.newId(),
            caller.id(),
            null,
            seller.name(),
            "a",
            path,
            sat(1),
            CallBooks.LATER);
    var receipts = payments.hold(call, 1);
    payments.capture(call.id());

    assertThat(books.receipts(seller)).map(RecordedCall::receipt).isEqualTo(receipts);
  }

  private NewCall call(Party from, long price) {
    return CallBooks.call(CallBooks.newId(), from, seller, price, CallBooks.LATER);
  }
}
