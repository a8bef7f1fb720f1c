package network.mandala.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import network.mandala.accounting.money.Network;
import network.mandala.wallet.chain.BroadcastStatus;
import network.mandala.wallet.chain.TxId;
import network.mandala.wallet.payment.Settlement.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows from what the network says, as a table. */
class SettlementTest {
  private static final long DAY = 86_400;

  @ParameterizedTest
  @CsvSource({
    // before         report     after      money         again
    "RECEIVED,        seen,      SEEN,      CREDIT,       true",
    "RECEIVED,        mined,     MINED,     CREDIT,       false",
    "RECEIVED,        pending,   BROADCAST, NOTHING,      true",
    "RECEIVED,        unknown,   BROADCAST, NOTHING,      true",
    "RECEIVED,        contested, CONTESTED, NOTHING,      true",
    "RECEIVED,        refused,   REJECTED,  NOTHING,      true",
    "RECEIVED,        rejected,  REJECTED,  NOTHING,      true",
    "RECEIVED,        unproven,  REJECTED,  NOTHING,      false",
    "BROADCAST,       seen,      SEEN,      CREDIT,       true",
    "BROADCAST,       mined,     MINED,     CREDIT,       false",
    "BROADCAST,       pending,   BROADCAST, NOTHING,      true",
    "BROADCAST,       contested, CONTESTED, NOTHING,      true",
    "BROADCAST,       refused,   REJECTED,  NOTHING,      true",
    "BROADCAST,       rejected,  REJECTED,  NOTHING,      true",
    "CONTESTED,       seen,      SEEN,      CREDIT,       true",
    "CONTESTED,       mined,     MINED,     CREDIT,       false",
    "CONTESTED,       pending,   CONTESTED, NOTHING,      true",
    "CONTESTED,       contested, CONTESTED, NOTHING,      true",
    "CONTESTED,       refused,   REJECTED,  NOTHING,      true",
    "REJECTED,        seen,      SEEN,      CREDIT,       true",
    "REJECTED,        mined,     MINED,     CREDIT,       false",
    "REJECTED,        pending,   BROADCAST, NOTHING,      true",
    "REJECTED,        rejected,  REJECTED,  NOTHING,      true",
    "SEEN,            seen,      SEEN,      NOTHING,      true",
    "SEEN,            mined,     MINED,     NOTHING,      false",
    "SEEN,            pending,   SEEN,      NOTHING,      true",
    "SEEN,            unknown,   SEEN,      NOTHING,      true",
    "SEEN,            contested, REVERSED,  REVERSE,      true",
    "SEEN,            refused,   REVERSED,  REVERSE,      true",
    "SEEN,            rejected,  REVERSED,  REVERSE,      true",
    "SEEN,            unproven,  REVERSED,  REVERSE,      true",
    "REVERSED,        seen,      REVERSED,  NOTHING,      true",
    "REVERSED,        mined,     MINED,     CREDIT_AGAIN, false",
    "REVERSED,        pending,   REVERSED,  NOTHING,      true",
    "REVERSED,        contested, REVERSED,  NOTHING,      true",
    "REVERSED,        rejected,  REVERSED,  NOTHING,      true",
  })
  void follows(PaymentState before, String report, PaymentState after, Money money, boolean again) {
    var next = Settlement.of(payment(before, 60), report(report));

    assertThat(next.state()).isEqualTo(after);
    assertThat(next.money()).isEqualTo(money);
    assertThat(next.nextCheck().isPresent()).isEqualTo(again);
  }

  /** Nodes forget what was in no block for two weeks. */
  @ParameterizedTest
  @CsvSource({
    "BROADCAST, pending,   14, REJECTED,  NOTHING, false",
    "CONTESTED, contested, 14, CONTESTED, NOTHING, false",
    "CONTESTED, pending,   14, REJECTED,  NOTHING, false",
    "REJECTED,  rejected,  13, REJECTED,  NOTHING, true",
    "REJECTED,  rejected,  14, REJECTED,  NOTHING, false",
    "SEEN,      seen,      99, SEEN,      NOTHING, true",
    "SEEN,      pending,   13, SEEN,      NOTHING, true",
    "SEEN,      pending,   14, REVERSED,  REVERSE, true",
    "REVERSED,  pending,   27, REVERSED,  NOTHING, true",
    "REVERSED,  pending,   28, REVERSED,  NOTHING, false",
    "REVERSED,  rejected,  28, REVERSED,  NOTHING, false"
  })
  void nobodyWaitsForever(
      PaymentState before,
      String report,
      int days,
      PaymentState after,
      Money money,
      boolean again) {
    var next = Settlement.of(payment(before, days * DAY, "QUEUED"), report(report));

    assertThat(next.state()).isEqualTo(after);
    assertThat(next.money()).isEqualTo(money);
    assertThat(next.nextCheck().isPresent()).isEqualTo(again);
  }

  /** A broadcaster that has just come back says so of what was mined long ago. */
  @Test
  void whatWasCreditedIsUndoneWhenTheNetworkHasLostItTwice() {
    var once = Settlement.of(payment(PaymentState.SEEN, 20 * DAY, ""), report("pending"));

    assertThat(once.money()).isEqualTo(Money.NOTHING);
    assertThat(once.why()).isEqualTo("QUEUED");
  }

  /** Sixty questions in two weeks: anybody can send what nobody mines. */
  @Test
  void whatWasNeverCreditedIsAskedAboutSeldom() {
    long age = 0;
    int asked = 0;
    for (var again = Optional.of(Duration.ZERO); again.isPresent(); asked++) {
      age += again.get().toSeconds();
      var payment = payment(PaymentState.REJECTED, age, false, false, asked, "");
      again = Settlement.of(payment, report("rejected")).nextCheck();
    }

    assertThat(asked).isBetween(50, 70);
  }

  /** Whatever the order of reports: at most two credits and one reversal, and they alternate. */
  @Test
  void noOrderOfReportsMovesMoneyTwice() {
    walk(payment(PaymentState.RECEIVED, 60), new EnumMap<>(Money.class), 6);
  }

  private static void walk(Payment payment, Map<Money, Integer> moved, int steps) {
    if (steps == 0) {
      return;
    }
    for (var name : new String[] {"seen", "mined", "pending", "unknown", "contested", "rejected"}) {
      var next = Settlement.of(payment, report(name));
      var after = new EnumMap<>(moved.isEmpty() ? new EnumMap<>(Money.class) : moved);
      if (next.money() != Money.NOTHING) {
        after.merge(next.money(), 1, Integer::sum);
        assertThat(after.get(next.money())).as(next.toString()).isEqualTo(1);
        assertThat(next.money() == Money.REVERSE).isEqualTo(payment.funded());
      }
      boolean credited = payment.everCredited() || next.money() == Money.CREDIT;
      boolean funded =
          switch (next.money()) {
            case CREDIT, CREDIT_AGAIN -> true;
            case REVERSE -> false;
            case NOTHING -> payment.funded();
          };
      assertThat(funded)
          .isEqualTo(next.state() == PaymentState.SEEN || next.state() == PaymentState.MINED);
      if (next.nextCheck().isPresent()) {
        walk(payment(next.state(), 60, credited, funded, 0, ""), after, steps - 1);
      }
    }
  }

  private static BroadcastStatus report(String name) {
    return switch (name) {
      case "seen" -> new BroadcastStatus.Seen();
      case "mined" -> new BroadcastStatus.Mined(new byte[0]);
      case "pending" -> new BroadcastStatus.Pending("QUEUED");
      case "unknown" -> new BroadcastStatus.NotKnown();
      case "contested" -> new BroadcastStatus.Contested();
      case "refused" -> new BroadcastStatus.Refused("because");
      case "rejected" -> new BroadcastStatus.Rejected("because");
      case "unproven" -> new BroadcastStatus.Unproven("because");
      default -> throw new IllegalArgumentException(name);
    };
  }

  private static Payment payment(PaymentState state, long age) {
    return payment(state, age, "");
  }

  /**
   * @param why what was said of it last
   */
  private static Payment payment(PaymentState state, long age, String why) {
    return switch (state) {
      case RECEIVED, BROADCAST, CONTESTED, REJECTED -> payment(state, age, false, false, 0, why);
      case SEEN, MINED, TRUSTED -> payment(state, age, true, true, 0, why);
      case REVERSED -> payment(state, age, true, false, 0, why);
    };
  }

  private static Payment payment(
      PaymentState state,
      long age,
      boolean everCredited,
      boolean funded,
      int attempts,
      String why) {
    return new Payment(
        1,
        new TxId("ab".repeat(32)),
        "prefix",
        Network.MAIN,
        "cd".repeat(16),
        1000,
        state,
        why,
        everCredited,
        funded,
        0,
        true,
        attempts,
        age);
  }
}
