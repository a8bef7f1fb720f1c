package network.mandala.ledger.apikey;

import static network.mandala.ledger.Fixtures.NOON;
import static network.mandala.ledger.Fixtures.msat;
import static network.mandala.ledger.Fixtures.registered;
import static network.mandala.ledger.Fixtures.sat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.hold.Hold;
import network.mandala.ledger.hold.JdbiHolds;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ApiKeysIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final YearMonth MARCH = YearMonth.of(2026, 3);

  private Ledger ledger;
  private ApiKeys keys;
  private String project;

  @BeforeEach
  void projectWithAThousand() {
    ledger = mysql.ledger();
    keys = ledger.apiKeys();
    project = registered(ledger, "keys");
    ledger.journal().credit(project, sat(1000), UUID.randomUUID().toString(), "paid", "tenant");
  }

  @Test
  void aKeyIsFoundByItsSecretWhichIsStoredNowhere() {
    var made = keys.create(project, "laptop", new KeyLimits(7, sat(50)), NOON);
    var secret = made.secret().reveal();

    assertThat(secret).matches("mk_[0-9A-Za-z]{43}").startsWith(made.key().hint());
    assertThat(ApiKeySecret.parse(secret).flatMap(keys::find)).contains(made.key());
    assertThat(made.key().project()).isEqualTo("keys");
    assertThat(made.key().limits()).isEqualTo(new KeyLimits(7, sat(50)));
    assertThat(made.toString()).doesNotContain(secret);
    assertThat(ApiKeySecret.parse(secret.replaceFirst("..$", "xx")).flatMap(keys::find)).isEmpty();
    assertThat(ApiKeySecret.parse("sk-something")).isEmpty();
    assertThat(made.key().state(NOON.minusMillis(1))).isEqualTo(ApiKey.State.USABLE);
    assertThat(made.key().state(NOON)).isEqualTo(ApiKey.State.EXPIRED);
  }

  @Test
  void aRevokedKeyIsBelievedForSecondsOnly() {
    var made = keys.create(project, "", KeyLimits.NONE, null);
    var now = new AtomicReference<>(NOON);
    var verified = new VerifiedKeys(keys, clock(now));
    assertThat(verified.find(made.secret())).contains(made.key());

    keys.revoke(made.key().id());
    now.set(NOON.plusSeconds(6));

    assertThat(verified.find(made.secret()).orElseThrow().state(now.get()))
        .isEqualTo(ApiKey.State.REVOKED);
    assertThat(keys.revoke(-1)).isEmpty();
  }

  @Test
  void theKeysOfAClosedProjectAreNone() {
    var made = keys.create(project, "", KeyLimits.NONE, null);

    ledger.projects().close(project, NOON);

    assertThat(keys.find(made.secret())).isEmpty();
  }

  @Test
  void callsAreCountedByTheMinute() {
    var key = keys.create(project, "", new KeyLimits(2, sat(0)), null).key();

    assertThat(keys.countCall(key, NOON)).isTrue();
    assertThat(keys.countCall(key, NOON.plusSeconds(59))).isTrue();
    assertThat(keys.countCall(key, NOON.plusSeconds(59))).isFalse();
    assertThat(keys.countCall(key, NOON.plusSeconds(60))).isTrue();
  }

  /** Each may cost 30 and costs 20: of a hundred three fit at a time, and four in the month. */
  @Test
  void callsAtTheSameTimeCannotSpendMoreThanTheBudget() throws Exception {
    var key = keys.create(project, "", new KeyLimits(0, sat(100)), null).key();
    try (var callers = Executors.newFixedThreadPool(8)) {
      var holds =
          callers.invokeAll(
              IntStream.range(0, 8).<Callable<Hold>>mapToObj(i -> () -> reserve(key)).toList());
      int made = 0;
      for (var hold : holds) {
        if (hold.get() != null) {
          made++;
          spend(key, hold.get());
        }
      }
      assertThat(made).isEqualTo(3);
    }

    spend(key, reserve(key));

    assertThat(reserve(key)).isNull();
    assertThat(keys.of(project, MARCH)).containsExactly(new KeyUse(key, 4, msat(80_000), NOON));
    assertThat(keys.of(project, MARCH.plusMonths(1)).getFirst().calls()).isZero();
    assertThat(ledger.accounts().balance(project)).isEqualTo(sat(920));
  }

  @Test
  void anAgentHasOneKeyWithABudgetForEachDay() {
    var lost = keys.createForAgent(project, "shop", KeyLimits.NONE);
    var key = keys.createForAgent(project, "shop", new KeyLimits(0, sat(0), sat(50))).key();
    assertThat(keys.find(lost.secret()).orElseThrow().state(NOON)).isEqualTo(ApiKey.State.REVOKED);
    assertThat(key.agent()).isEqualTo("shop");

    spend(key, reserve(key));
    assertThat(reserve(key)).as("20 of 50 are spent, and the call may cost 30").isNotNull();
    assertThatThrownBy(() -> hold(key, NOON))
        .as("and 31 are held")
        .hasMessageContainingAll("00:00 UTC", "mandala agent set shop models.dailyBudgetSatoshis=");

    keys.limitAgent(project, "shop", new KeyLimits(0, sat(0), sat(200)));
    var raised = keys.of(project, MARCH).getFirst().key();
    assertThat(reserve(raised)).isNotNull();
    keys.revokeOfAgent(project, "shop");
    assertThat(keys.of(project, MARCH).getFirst().key().state(NOON))
        .isEqualTo(ApiKey.State.REVOKED);
  }

  @Test
  void aSpentBudgetReturnsWithItsNextPeriodOrAnotherKey() {
    var monthly = keys.create(project, "", new KeyLimits(0, sat(40)), null).key();
    var daily = keys.createForAgent(project, "shop", new KeyLimits(0, sat(0), sat(40))).key();
    spend(monthly, reserve(monthly));
    spend(daily, reserve(daily));
    var tomorrow = NOON.plusSeconds(12 * 3600);

    assertThatThrownBy(() -> hold(monthly, tomorrow))
        .hasMessageContainingAll("next month", "a key with a higher --budget");
    assertThat(reserve(daily)).isNull();

    assertThat(hold(daily, tomorrow)).isNotNull();
    assertThat(hold(monthly, Instant.parse("2026-04-01T00:00:00Z"))).isNotNull();
    assertThat(reserve(keys.create(project, "", new KeyLimits(0, sat(80)), null).key()))
        .isNotNull();
  }

  @Test
  void anAgentsNextKeyContinuesTheBudgetOfTheDay() {
    var limits = new KeyLimits(0, sat(0), sat(50));
    var first = keys.createForAgent(project, "shop", limits).key();
    spend(first, reserve(first));
    var running = reserve(first);

    var next = keys.createForAgent(project, "shop", limits).key();

    assertThat(reserve(next)).as("20 of 50 are spent, and 31 are held").isNull();
    spend(first, running);
    assertThat(reserve(next)).as("40 of 50 are spent").isNull();
    assertThat(reserve(keys.createForAgent(project, "other", limits).key())).isNotNull();
  }

  @Test
  void oneQueryTellsWhichAgentsStillHaveAKey() {
    keys.createForAgent(project, "shop", KeyLimits.NONE);
    long newest =
        keys.createForAgent(project, "shop", new KeyLimits(0, sat(0), sat(50))).key().id();
    keys.revoke(keys.createForAgent(project, "blog", KeyLimits.NONE).key().id());
    keys.create(project, "laptop", KeyLimits.NONE, null);

    assertThat(keys.agentsWithKeys(Set.of(project, "unknown")))
        .isEqualTo(Map.of(project, Map.of("shop", new AgentKey(newest, sat(50)))));
    assertThat(keys.agentsWithKeys(Set.of())).isEmpty();
  }

  /** Null if the budget does not suffice. */
  private Hold reserve(ApiKey key) {
    try {
      return hold(key, NOON);
    } catch (BudgetSpent e) {
      return null;
    }
  }

  private Hold hold(ApiKey key, Instant now) {
    var id = UUID.randomUUID().toString();
    return ledger
        .database()
        .inTransaction(
            tx ->
                JdbiKeySpending.reserveIn(
                    tx, key, msat(30_000), sat(31), id, now.plusSeconds(60), now));
  }

  private void spend(ApiKey key, Hold hold) {
    ledger
        .database()
        .inTransaction(
            tx -> {
              JdbiKeySpending.spentIn(tx, key.id(), 20_000, NOON);
              return JdbiHolds.captureIn(tx, hold.id(), sat(20), "a call", "test", 0);
            });
  }

  private static Clock clock(AtomicReference<Instant> now) {
    InstantSource time = now::get;
    return time.withZone(ZoneOffset.UTC);
  }
}
