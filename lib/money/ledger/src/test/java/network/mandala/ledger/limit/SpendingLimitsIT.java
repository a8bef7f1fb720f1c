package network.mandala.ledger.limit;

import static network.mandala.ledger.Fixtures.CPU;
import static network.mandala.ledger.Fixtures.NODE_KEY;
import static network.mandala.ledger.Fixtures.PRICES;
import static network.mandala.ledger.Fixtures.registered;
import static network.mandala.ledger.Fixtures.runSql;
import static network.mandala.ledger.Fixtures.sat;
import static network.mandala.ledger.Fixtures.window;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.usage.Reading;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.debit.DebitWindow;
import network.mandala.ledger.hold.InsufficientFunds;
import network.mandala.ledger.project.UnknownProject;
import network.mandala.ledger.testing.MySqlServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SpendingLimitsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();
  private static final Instant LATER = Instant.parse("2199-01-01T00:00:00Z");

  @AutoClose private Ledger ledger;
  private SpendingLimits limits;
  private String project;

  @BeforeEach
  void aFundedProjectEarlyEnoughInTheDay() {
    ledger = Ledger.open(mysql.another());
    ledger.database().migrate();
    ledger.prices().publish(PRICES, Instant.EPOCH, "test");
    limits = ledger.spendingLimits();
    project = registered(ledger, "demo");
    ledger.journal().welcome(project, sat(1_000_000));
    // The day is the database's, and must not end during a test.
    Awaitility.await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(3))
        .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(LocalTime.of(23, 58)));
  }

  @Test
  void usageAndModelCallsCountButPaymentsAndUnusedHoldsDoNot() {
    useCpuFor1000Satoshis(0);
    ledger.holds().capture(reserve(500, "call"), sat(30), "call", "test");
    ledger.holds().release(reserve(70, "unused"));

    assertThat(limits.of(project)).isEqualTo(new SpendingLimit(null, 1030, 0));
    assertThat(limits.reached()).isEmpty();
  }

  @Test
  void aCallThatCouldExceedTheLimitIsRefused() {
    limits.set(project, 1100L);
    useCpuFor1000Satoshis(0);
    long running = reserve(60, "running");

    assertThatThrownBy(() -> reserve(41, "too much"))
        .isInstanceOfSatisfying(
            InsufficientFunds.class, e -> assertThat(e.isSpendingLimit()).isTrue())
        .hasMessageContaining("limit of 1100 satoshis leaves 40");
    reserve(40, "fits");
    assertThat(reserve(60, "running")).as("a repeated request").isEqualTo(running);
  }

  @Test
  void raisingOrRemovingAReachedLimitLiftsIt() {
    useCpuFor1000Satoshis(0);

    assertThat(limits.set(project, 1000L).isReached()).isTrue();
    assertThat(limits.reached()).isEqualTo(Map.of(project, 1000L));
    assertThat(limits.set(project, 1001L).isReached()).isFalse();
    assertThat(limits.reached()).isEmpty();
    assertThat(limits.set(project, null).satoshisPerDay()).isNull();
  }

  @Test
  void theNextDayBeginsAtZero() {
    limits.set(project, 1500L);
    useCpuFor1000Satoshis(0);
    useCpuFor1000Satoshis(1);
    assertThat(limits.reached()).containsKey(project);

    runSql(ledger, "update account set spent_on = spent_on - interval 1 day");

    assertThat(limits.reached()).isEmpty();
    assertThat(limits.of(project).spentTodaySatoshis()).isZero();
    useCpuFor1000Satoshis(2);
    assertThat(limits.of(project).spentTodaySatoshis()).isEqualTo(1000);
  }

  @Test
  void anUnknownProjectHasNoLimitToSet() {
    assertThatThrownBy(() -> limits.set("nobody", 1L)).isInstanceOf(UnknownProject.class);
  }

  private long reserve(long satoshis, String key) {
    return ledger.holds().reserve(project, sat(satoshis), key.replace(' ', '-'), LATER).id();
  }

  private void useCpuFor1000Satoshis(int window) {
    ledger
        .debits(NODE_KEY)
        .charge(
            List.of(
                new DebitWindow(project, window(window), List.of(Reading.of(CPU, 300_000_000)))));
  }
}
