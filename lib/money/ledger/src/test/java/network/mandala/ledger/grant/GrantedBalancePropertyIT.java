package network.mandala.ledger.grant;

import static network.mandala.ledger.Fixtures.CPU;
import static network.mandala.ledger.Fixtures.NODE_KEY;
import static network.mandala.ledger.Fixtures.PRICES;
import static network.mandala.ledger.Fixtures.registered;
import static network.mandala.ledger.Fixtures.sat;
import static network.mandala.ledger.Fixtures.window;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import network.mandala.accounting.usage.Reading;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.call.NewCall;
import network.mandala.ledger.debit.DebitWindow;
import network.mandala.ledger.hold.Hold;
import network.mandala.ledger.journal.JdbiMoves;
import network.mandala.ledger.journal.JdbiTopUps;
import network.mandala.ledger.journal.MoveRefused;
import network.mandala.ledger.journal.Portion;
import network.mandala.ledger.journal.Transfer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random steps on two projects, against a model that follows the documented rules. {@code
 * -Dgrants.seeds=N} runs more sequences.
 */
class GrantedBalancePropertyIT {
  private static final int STEPS = 400;
  private static final Instant LATER = Instant.parse("2200-01-01T00:00:00Z");
  private static final long CORE_MICROSECONDS_PER_SATOSHI = 300_000;

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private Ledger ledger;
  private Random random;
  private int step;

  /** What the rules say about one project. */
  private static final class Model {
    private final String id;
    private final String name;
    private final Deque<Hold> holds = new ArrayDeque<>();
    private final List<Runnable> reversals = new ArrayList<>();
    private long funds;
    private long granted;
    private long paidIn;

    Model(String id, String name) {
      this.id = id;
      this.name = name;
    }

    void change(long paidSatoshis, long grantedSatoshis) {
      funds += paidSatoshis + grantedSatoshis;
      paidIn += paidSatoshis;
      long total = Math.max(0, funds + holds.stream().mapToLong(it -> it.amount().value()).sum());
      granted = Math.clamp(granted + grantedSatoshis, 0, total);
      granted = Math.max(granted, total - Math.max(0, paidIn));
    }

    long mayLeave() {
      return Math.max(0, funds - granted);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("grants.seeds", 3));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theGrantedBalanceAndEveryExitFollowTheRules(long seed) {
    random = new Random(seed);
    try (var opened = Ledger.open(mysql.another())) {
      ledger = opened;
      ledger.database().migrate();
      ledger.prices().publish(PRICES, Instant.EPOCH, "first");
      var projects = List.of(project("one"), project("two"));

      for (step = 0; step < STEPS; step++) {
        int first = random.nextInt(2);
        act(projects.get(first), projects.get(1 - first), 1 + random.nextInt(100));
        projects.forEach(this::compare);
      }

      assertThat(ledger.fullAudit(List.of(NODE_KEY.publicKey())).run().findings()).isEmpty();
    }
  }

  private Model project(String name) {
    return new Model(registered(ledger, name), name);
  }

  private void compare(Model project) {
    assertThat(List.of(ledger.accounts().balance(project.id), ledger.journal().granted(project.id)))
        .as("balance and granted balance of %s after step %d", project.name, step)
        .containsExactly(sat(project.funds), sat(project.granted));
  }

  private void act(Model project, Model other, long satoshis) {
    switch (random.nextInt(19)) {
      case 0, 1, 2, 3 -> credit(project, "payment:", satoshis, 0);
      case 4 -> credit(project, "voucher:", 0, satoshis);
      case 5, 6 -> adjust(project, satoshis);
      case 7 -> adjust(project, -satoshis);
      case 8 -> deductPaid(project, satoshis);
      case 9 -> debit(project, satoshis);
      case 10 -> hold(project, satoshis);
      case 11 -> settle(project, satoshis);
      case 12 -> call(project, other, satoshis);
      case 13, 14 -> transfer(project, other, satoshis);
      case 15 -> refund(project, satoshis);
      case 16 -> fund(project, satoshis);
      case 17 -> reverse(project);
      default ->
          assertThat(ledger.archiver(NODE_KEY, List.of()).archive(LATER).findings()).isEmpty();
    }
  }

  private void credit(Model project, String prefix, long paid, long granted) {
    var entry = ledger.journal().credit(project.id, sat(paid + granted), prefix + step, "", "");
    posted(project, entry.id(), paid, granted);
  }

  private void adjust(Model project, long satoshis) {
    var entry = ledger.journal().adjust(project.id, sat(satoshis), key(), "", "");
    posted(project, entry.id(), 0, satoshis);
  }

  private void deductPaid(Model project, long satoshis) {
    var entry = ledger.journal().deductPaid(project.id, sat(satoshis), key(), "", "");
    posted(project, entry.id(), -satoshis, 0);
  }

  private void posted(Model project, long entryId, long paid, long granted) {
    project.change(paid, granted);
    project.reversals.add(
        () -> {
          ledger.journal().reverse(entryId, "", "");
          project.change(-paid, -granted);
        });
  }

  private void reverse(Model project) {
    if (!project.reversals.isEmpty()) {
      project.reversals.remove(random.nextInt(project.reversals.size())).run();
    }
  }

  private void debit(Model project, long satoshis) {
    var usage = List.of(Reading.of(CPU, satoshis * CORE_MICROSECONDS_PER_SATOSHI));
    ledger.debits(NODE_KEY).charge(List.of(new DebitWindow(project.id, window(step), usage)));
    project.change(0, -satoshis);
  }

  private void hold(Model project, long satoshis) {
    if (project.funds >= satoshis) {
      project.holds.add(ledger.holds().reserve(project.id, sat(satoshis), key(), LATER));
      project.funds -= satoshis;
    }
  }

  private void settle(Model project, long satoshis) {
    var hold = project.holds.poll();
    if (hold == null) {
      return;
    }
    project.funds += hold.amount().value();
    if (satoshis > hold.amount().value()) {
      ledger.holds().release(hold.id());
    } else {
      ledger.holds().capture(hold.id(), sat(satoshis), "", "");
      project.change(0, -satoshis);
    }
  }

  private void call(Model payer, Model payee, long satoshis) {
    if (payer.funds >= satoshis) {
      var payments = ledger.callPayments(NODE_KEY, 1000);
      var id = "%032x".formatted(step);
      payments.hold(
          new NewCall(id, payer.id, null, payee.name, "chat", "/", sat(satoshis), LATER), 1);
      payee.change(0, payments.capture(id).orElseThrow().body().earnedSatoshis());
      payer.change(0, -satoshis);
    }
  }

  private void transfer(Model from, Model to, long satoshis) {
    var portion = portion(satoshis);
    exit(
        from,
        portion,
        paid -> {
          ledger.journal().transfer(new Transfer(from.id, to.id, portion, key(), ""));
          from.change(-paid, paid - satoshis);
          to.change(paid, satoshis - paid);
        });
  }

  private void refund(Model project, long satoshis) {
    var portion = portion(satoshis);
    exit(
        project,
        portion,
        paid -> {
          var entry =
              ledger
                  .database()
                  .inTransaction(tx -> JdbiMoves.refund(tx, project.id, portion, key(), "a", ""));
          posted(project, entry.id(), -paid, paid - satoshis);
        });
  }

  private void fund(Model project, long satoshis) {
    var entry =
        ledger
            .database()
            .inTransaction(tx -> JdbiTopUps.fund(tx, project.id, sat(satoshis), key(), "", ""));
    assertThat(entry.isPresent()).as("step %d", step).isEqualTo(satoshis <= project.mayLeave());
    entry.ifPresent(funding -> posted(project, funding.id(), -satoshis, 0));
  }

  /** Expects a refusal, or gives {@code leave} the part that is paid money. */
  private void exit(Model project, Portion portion, LongConsumer leave) {
    long most = portion.source() == Portion.Source.PAID ? project.mayLeave() : project.funds;
    long paid = Math.min(portion.satoshis(), project.mayLeave());
    if (portion.satoshis() > most) {
      assertThatThrownBy(() -> leave.accept(paid), "step %d", step).isInstanceOf(MoveRefused.class);
    } else {
      assertThat(paid).as("step %d", step).isLessThanOrEqualTo(Math.max(0, project.paidIn));
      leave.accept(paid);
    }
  }

  private Portion portion(long satoshis) {
    return new Portion(
        satoshis, random.nextInt(3) == 0 ? Portion.Source.PAID_AND_GRANTED : Portion.Source.PAID);
  }

  private String key() {
    return "step-" + step;
  }
}
