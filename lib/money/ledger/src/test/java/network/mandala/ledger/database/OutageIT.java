package network.mandala.ledger.database;

import static network.mandala.ledger.Fixtures.registered;
import static network.mandala.ledger.Fixtures.sat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.account.JdbiAccountRows;
import network.mandala.ledger.database.LedgerUnavailable.Cause;
import network.mandala.ledger.testing.MySqlServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** MySQL is killed, read only, or was never there. */
class OutageIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.alone();

  @AfterEach
  void writable() throws SQLException {
    execute("set global super_read_only = off");
    execute("set global read_only = off");
    execute("set global max_connections = 151");
  }

  @Test
  void aServerThatIsGoneIsSaidAndWhatWasAnsweredIsThereAfterwards() {
    var ledger = mysql.ledger();
    var project = registered(ledger, "outage");
    ledger.journal().credit(project, sat(5), "before", "paid", "tenant");

    mysql.kill();

    assertThat(ledger.database().isReachable()).isFalse();
    assertUnavailable(
        () -> ledger.journal().credit(project, sat(7), "during", "paid", "tenant"),
        Cause.UNREACHABLE);
    assertUnavailable(() -> ledger.database().migrate(), Cause.UNREACHABLE);

    mysql.start();

    ledger.journal().credit(project, sat(7), "during", "paid", "tenant");
    assertThat(ledger.accounts().balance(project)).isEqualTo(sat(12));
    assertThat(ledger.database().isReachable()).isTrue();
    assertThat(ledger.audit(List.of()).run().findings()).isEmpty();
  }

  @Test
  void aFirstConnectionThatTakesLongerThanThePoolWaitsIsWaitedFor() throws Exception {
    var settings = mysql.settings();
    mysql.kill();
    try (var database = LedgerDatabase.open(settings)) {
      var waiting = Thread.startVirtualThread(() -> LedgerWait.forFirstConnection(database, 100));
      try {
        assertThat(database.isReachable()).isFalse();
        assertThat(database.isReachable()).isFalse();
        assertThat(waiting.isAlive()).isTrue();
      } finally {
        mysql.start();
      }
      waiting.join();
      assertThat(database.isReachable()).isTrue();
    }
  }

  @Test
  void aBurstThatOutlastsThePoolsWaitIsNoOutage() throws Exception {
    var server = mysql.settings();
    var oneConnection = new DatabaseSettings(server.jdbcUrl(), server.user(), server.password(), 1);
    try (var database = LedgerDatabase.open(oneConnection);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Integer> read =
          () -> database.read(handle -> handle.select("select sleep(1)").mapTo(int.class).one());

      var reads = threads.invokeAll(Collections.nCopies(30, read));

      var failed = reads.stream().filter(each -> each.state() == Future.State.FAILED).toList();
      assertThat(failed)
          .hasSizeBetween(1, 22)
          .map(each -> ((LedgerUnavailable) each.exceptionNow()).why())
          .containsOnly(Cause.OVERLOADED);
    }
  }

  @Test
  void anAccountThatASilentProcessHasLockedIsFreed() {
    var project = registered(mysql.ledger(), "locked");
    try (var lost = new LedgerDatabase(mysql.settings(), Duration.ofSeconds(2))) {
      lost.readAtOneMoment(handle -> handle.execute("do 1"));
      JdbiAccountRows.lock(lost.jdbi().open().begin(), project);

      mysql.ledger().journal().credit(project, sat(5), "after", "paid", "tenant");

      assertThat(mysql.ledger().accounts().balance(project)).isEqualTo(sat(5));
    }
  }

  @Test
  void aSnapshotWaitsForASlowReader() throws InterruptedException {
    try (var database = new LedgerDatabase(mysql.settings(), Duration.ofSeconds(2))) {
      int answer =
          database.readAtOneMoment(
              handle -> {
                Thread.sleep(Duration.ofSeconds(3));
                return handle.createQuery("select 1").mapTo(int.class).one();
              });

      assertThat(answer).isOne();
    }
  }

  @Test
  void aServerThatIsReadOnlyIsSaidAndNothingIsLost() throws SQLException {
    var project = registered(mysql.ledger(), "read-only");
    execute("create user if not exists 'tenant'@'%' identified by 'secret'");
    execute("grant all on *.* to 'tenant'@'%'");
    execute("revoke super, connection_admin on *.* from 'tenant'@'%'");
    try (var ledger =
        Ledger.open(new DatabaseSettings(mysql.settings().jdbcUrl(), "tenant", "secret", 2))) {
      ledger.journal().credit(project, sat(5), "writable", "paid", "tenant");
      execute("set global read_only = on");

      assertUnavailable(
          () -> ledger.journal().credit(project, sat(7), "read-only", "paid", "tenant"),
          Cause.READ_ONLY);
      assertThat(ledger.accounts().balance(project)).isEqualTo(sat(5));

      execute("set global read_only = off");
      ledger.journal().credit(project, sat(7), "read-only", "paid", "tenant");
      assertThat(ledger.accounts().balance(project)).isEqualTo(sat(12));
    }
  }

  @Test
  void aWrongPasswordIsSaidAndNeverRepeated() {
    mysql.ledger();
    try (var ledger =
        Ledger.open(
            new DatabaseSettings(mysql.settings().jdbcUrl(), "root", "wrong-password", 1))) {
      LedgerWait.forFirstConnection(ledger.database(), Integer.MAX_VALUE); // waiting cannot help
      assertThatThrownBy(() -> ledger.projects().open())
          .isInstanceOfSatisfying(
              LedgerUnavailable.class, e -> assertThat(e.why()).isEqualTo(Cause.ACCESS_DENIED))
          .hasMessageNotContaining("wrong-password");
    }
  }

  @Test
  void aServerThatWasNeverThereDoesNotKeepAProcessFromStarting() {
    var settings = new DatabaseSettings("jdbc:mysql://127.0.0.1:1/ledger", "root", "", 1);
    try (var ledger = Ledger.open(settings)) {
      assertUnavailable(() -> ledger.projects().open(), Cause.UNREACHABLE);
    }
    assertThat(settings.toString()).doesNotContain("127.0.0.1");
  }

  private static void assertUnavailable(ThrowingCallable work, Cause why) {
    assertThatThrownBy(work)
        .isInstanceOfSatisfying(LedgerUnavailable.class, e -> assertThat(e.why()).isEqualTo(why));
  }

  private static void execute(String sql) throws SQLException {
    try (var connection = mysql.connect();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
