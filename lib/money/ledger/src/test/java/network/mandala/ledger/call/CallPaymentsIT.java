package network.mandala.ledger.call;

import static network.mandala.ledger.Fixtures.NODE_KEY;
import static network.mandala.ledger.Fixtures.NOON;
import static network.mandala.ledger.Fixtures.sat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.BudgetSpent;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.call.CallBooks.Party;
import network.mandala.ledger.cost.Bill;
import network.mandala.ledger.cost.CostTotal;
import network.mandala.ledger.hold.HoldSettled;
import network.mandala.ledger.hold.InsufficientFunds;
import network.mandala.ledger.journal.Entry;
import network.mandala.ledger.journal.JdbiTopUps;
import network.mandala.ledger.journal.MoveRefused;
import network.mandala.ledger.journal.Portion;
import network.mandala.ledger.journal.Transfer;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CallPaymentsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private final Ledger ledger = mysql.ledger();
  private final CallBooks books = new CallBooks(ledger);
  private final CallPayments payments = books.payments();

  @AfterEach
  void audit() {
    books.requireCleanAudits();
  }

  @Test
  void afterAHundredCallsBothBalancesAreRightAndBothSidesHaveTheReceipts() {
    var caller = books.project(5000);
    var seller = books.project(0);

    IntStream.range(0, 100).forEach(_ -> books.pay(caller, seller, 10));

    assertThat(books.balance(caller)).isEqualTo(4000);
    assertThat(books.balance(seller)).isEqualTo(900);
    assertThat(
            ledger
                .costs()
                .ofAgent(seller.id(), "chat", LocalDate.EPOCH, LocalDate.of(2200, 1, 1))
                .agent("chat"))
        .isEqualTo(new Bill.AgentCost(CostTotal.NONE, 0, 100, 900));
    assertThat(books.receipts(caller))
        .hasSize(100)
        .isEqualTo(books.receipts(seller))
        .allMatch(call -> call.receipt().isSignedBy(List.of(NODE_KEY.publicKey())))
        .allMatch(call -> call.receipt().body().caller().equals("project:" + caller.name()));
  }

  @Test
  void theShareOfSmallPricesIsCarriedUntilItIsASatoshi() {
    var caller = books.project(20);
    var seller = books.project(0);

    var earned =
        IntStream.range(0, 11).mapToObj(_ -> books.pay(caller, seller, 1).body().earnedSatoshis());

    assertThat(earned).containsExactly(1L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 0L, 1L);
  }

  @Test
  void aBalanceForOneCallPaysOneOfAHundredAtOnce() throws Exception {
    var caller = books.project(19);
    var seller = books.project(0);

    var paid = atOnce(100, _ -> tryToPay(caller, seller));

    assertThat(paid).containsOnlyOnce(true);
    assertThat(List.of(books.balance(caller), books.balance(seller))).containsExactly(9L, 9L);
  }

  @Test
  void twoProjectsCallEachOtherAndThemselvesAtOnce() throws Exception {
    var both = List.of(books.project(1000), books.project(1000));

    atOnce(100, i -> books.pay(both.get(i % 2), both.get(i / 2 % 2), 10));

    assertThat(both).extracting(books::balance).containsExactly(950L, 950L);
    assertThat(books.receipts(both.getFirst())).hasSize(75);
  }

  @Test
  void holdingAndSettlingAgainChargeOnceAndGiveTheSameReceipt() throws Exception {
    var caller = books.project(100);
    var seller = books.project(0);
    var call = CallBooks.call(CallBooks.newId(), caller, seller, 10, CallBooks.LATER);
    payments.hold(call, 1);
    payments.hold(call, 1);

    var receipts = atOnce(8, _ -> payments.capture(call.id()).orElseThrow());
    payments.release(call.id());

    assertThat(receipts).containsOnly(receipts.getFirst());
    assertThat(List.of(books.balance(caller), books.balance(seller))).containsExactly(90L, 9L);
    assertThatThrownBy(() -> payments.hold(call, 1)).hasMessageContaining("is over");
  }

  @Test
  void aCallThatWasReleasedOrHasExpiredCannotBeCharged() {
    var caller = books.project(100);
    var seller = books.project(0);
    var failed = books.hold(caller, seller, 10);
    var abandoned = CallBooks.call(CallBooks.newId(), caller, seller, 10, NOON);
    payments.hold(abandoned, 1);
    ledger.holds().reserve(caller.id(), sat(7), "job:" + caller.id(), NOON);

    payments.release(failed);
    assertThat(payments.expire(NOON)).isEqualTo(1);

    assertThatThrownBy(() -> payments.capture(failed)).isInstanceOf(HoldSettled.class);
    assertThatThrownBy(() -> payments.capture(abandoned.id())).isInstanceOf(HoldSettled.class);
    assertThat(payments.capture(CallBooks.newId())).isEmpty();
    assertThat(List.of(books.balance(caller), books.held(caller))).containsExactly(93L, 7L);
    assertThat(books.balance(seller)).isZero();
  }

  @Test
  void aKeysBudgetsCountRunningCalls() throws Exception {
    var seller = books.project(0);
    var monthly = books.project(1000, new KeyLimits(0, sat(35), sat(0), sat(10), List.of()));
    var daily = books.project(1000, new KeyLimits(0, sat(0), sat(25), sat(10), List.of()));
    books.hold(daily, seller, 10);
    books.hold(daily, seller, 10);

    var paid = atOnce(20, _ -> tryToPay(monthly, seller));

    assertThat(paid).filteredOn(Boolean::booleanValue).hasSize(3);
    assertThatThrownBy(() -> books.hold(daily, seller, 10)).isInstanceOf(BudgetSpent.class);
  }

  @Test
  void theWholePriceCountsAgainstTheDailyLimit() {
    var caller = books.project(1000);
    var seller = books.project(0);
    ledger.spendingLimits().set(caller.id(), 25L);
    books.hold(caller, seller, 10);
    books.pay(caller, seller, 10);

    assertThatThrownBy(() -> books.hold(caller, seller, 10))
        .hasMessageContainingAll("limit of 25 satoshis leaves 5", "'mandala project limit'");

    ledger.spendingLimits().set(caller.id(), 30L);
    assertThat(books.hold(caller, seller, 10)).isNotNull();
  }

  @Test
  void blockedAndClosedProjectsFinishTheirCallsAndBeginNone() {
    var caller = books.project(100);
    var seller = books.project(0);
    var other = books.project(100);
    var running = books.hold(caller, seller, 10);
    ledger.projects().close(seller.id(), NOON);
    ledger.database().read(sql -> sql.execute("insert into project_block values (?)", caller.id()));

    assertThat(payments.capture(running)).isPresent();

    assertThat(books.balance(seller)).isEqualTo(9);
    assertThatThrownBy(() -> books.hold(caller, other, 10)).hasMessageContaining("has blocked");
    assertThatThrownBy(() -> books.hold(other, caller, 10)).hasMessageContaining("no paid calls");
    assertThatThrownBy(() -> books.hold(other, seller, 10)).hasMessageContaining("no paid calls");
    assertThatThrownBy(() -> payments.networkOf(seller.name())).isInstanceOf(CallRefused.class);
  }

  @Test
  void testnetCoinsPayNoAgentOnMainnet() {
    var name = "m" + CallBooks.newId();
    ledger
        .projects()
        .register(new LedgerProject(name, name, name, "", Network.MAIN, List.of(), Contacts.NONE));

    assertThatThrownBy(() -> books.hold(books.project(100), new Party(name, name, null), 10))
        .hasMessageContaining("paid on mainnet");
  }

  @Test
  void earningsNeverLeaveAsMoneyNorMakeUpForWhatWasSpentOrTaken() {
    var seller = books.project(1000);
    var other = books.project(0);
    books.pay(seller, other, 300);
    ledger.journal().adjust(seller.id(), sat(-200), "fee:" + seller.id(), "fee", "provider");
    for (int i = 0; i < 3; i++) {
      var welcomed = books.project(0);
      ledger.journal().welcome(welcomed.id(), sat(1000));
      books.pay(welcomed, seller, 1000);
    }

    assertThat(books.balance(seller)).isEqualTo(500 + 2700);
    assertThat(fundKey(seller, 501)).isEmpty();
    assertThat(moveAllPaid(seller, other).amount()).isEqualTo(sat(-500));
    assertThatThrownBy(() -> moveAllPaid(seller, other)).isInstanceOf(MoveRefused.class);
  }

  private Optional<Entry> fundKey(Party project, long satoshis) {
    return ledger
        .database()
        .inTransaction(tx -> JdbiTopUps.fund(tx, project.id(), sat(satoshis), "funding", "", ""));
  }

  private Entry moveAllPaid(Party from, Party to) {
    var all = new Portion(null, Portion.Source.PAID);
    return ledger.journal().transfer(new Transfer(from.id(), to.id(), all, CallBooks.newId(), ""));
  }

  private boolean tryToPay(Party from, Party to) {
    try {
      books.pay(from, to, 10);
      return true;
    } catch (InsufficientFunds | BudgetSpent e) {
      return false;
    }
  }

  private static <T> List<T> atOnce(int count, IntFunction<T> work) throws Exception {
    var results = new ArrayList<T>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var all = IntStream.range(0, count).<Callable<T>>mapToObj(i -> () -> work.apply(i)).toList();
      for (var result : threads.invokeAll(all)) {
        results.add(result.get());
      }
    }
    return results;
  }
}
