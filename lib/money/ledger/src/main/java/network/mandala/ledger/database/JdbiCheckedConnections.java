package network.mandala.ledger.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;

/**
 * Gives out connections only to the recorded ledger. Each is checked before its first use, because
 * a server that is replaced ends them all, and again every few seconds. Thread-safe.
 *
 * <p>A lost ledger is thus an outage, which every process already survives, and no feature can miss
 * the check. The processes stay ready meanwhile, or the upgrade that makes a new volume would fail.
 */
final class JdbiCheckedConnections implements ConnectionFactory {
  private static final Duration TRUSTED_FOR = Duration.ofSeconds(5);
  private static final int NO_SUCH_TABLE = 1146;
  private static final int MAX_WAITS = 4;

  private final DataSource pool;
  private final AtomicLong taken = new AtomicLong();
  private final Supplier<Optional<StoreMark>> recorded;
  private final Map<Connection, Long> checkedAtNanos =
      Collections.synchronizedMap(new WeakHashMap<>());

  JdbiCheckedConnections(DataSource pool, Supplier<Optional<StoreMark>> recorded) {
    this.pool = pool;
    this.recorded = recorded;
  }

  @Override
  public Connection openConnection() throws SQLException {
    var pooled = take();
    try {
      var physical = pooled.unwrap(Connection.class);
      var checkedAt = checkedAtNanos.get(physical);
      long now = System.nanoTime();
      if (checkedAt == null || now - checkedAt > TRUSTED_FOR.toNanos()) {
        // The record comes first. One that is read later may be ahead of a sound ledger.
        var record = recorded.get();
        if (record.isPresent()) {
          require(mark(pooled), record.get());
        }
        checkedAtNanos.put(physical, now);
      }
      return pooled;
    } catch (SQLException | RuntimeException e) {
      pooled.close();
      throw e;
    }
  }

  /**
   * The pool's wait is short, so that an outage shows soon. It is repeated while others get turns.
   */
  private Connection take() throws SQLException {
    for (int waits = 1; ; waits++) {
      long takenBefore = taken.get();
      try {
        var connection = pool.getConnection();
        taken.incrementAndGet();
        return connection;
      } catch (SQLTransientConnectionException e) {
        if (taken.get() == takenBefore) {
          throw e;
        }
        if (waits == MAX_WAITS) {
          // With its cause, it would be translated into an outage.
          throw LedgerUnavailable.overloaded(null);
        }
      }
    }
  }

  /** A loss also ends the trust in all connections. */
  void require(StoreMark found, StoreMark record) {
    var loss = found.findLoss(record);
    if (loss.isPresent()) {
      checkedAtNanos.clear();
      throw LedgerUnavailable.lost(loss.get());
    }
  }

  StoreMark mark() throws SQLException {
    try (var connection = take()) {
      return mark(connection);
    }
  }

  /** The newest entry is never archived. */
  private static StoreMark mark(Connection connection) throws SQLException {
    return new StoreMark(
        findValue(connection, "select min(id) from ledger_identity").orElse(StoreMark.NO_IDENTITY),
        findValue(connection, "select max(id) from entry").map(Long::valueOf).orElse(0L));
  }

  private static Optional<String> findValue(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
    } catch (SQLException e) {
      if (e.getErrorCode() == NO_SUCH_TABLE) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
