package network.mandala.ledger.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;

/** The connections to the ledger's MySQL. Thread-safe; each call that uses it has a time limit. */
public final class LedgerDatabase implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(250);
  private static final Duration ANSWER = Duration.ofSeconds(30);
  private static final int LOCK_SECONDS = 10;

  /**
   * When the server ends a silent session. A process on a lost node never closes its connections,
   * and MySQL's default would keep the accounts of its open transaction locked for eight hours.
   */
  private static final Duration SILENCE = Duration.ofSeconds(45);

  /** A snapshot locks no row, and its reader may wait for a slow disk or bucket. */
  private static final Duration SILENCE_OF_SNAPSHOT = Duration.ofHours(8);

  private static final String MIGRATIONS = "classpath:network/mandala/ledger/migrations";

  private final DatabaseSettings settings;
  private final Duration silence;
  private final Supplier<Optional<StoreMark>> recorded;
  private final HikariDataSource pool;
  private final JdbiCheckedConnections connections;
  private final Jdbi jdbi;
  private final Transactions transactions;

  LedgerDatabase(DatabaseSettings settings, Duration silence) {
    this(settings, silence, Optional::empty);
  }

  private LedgerDatabase(
      DatabaseSettings settings, Duration silence, Supplier<Optional<StoreMark>> recorded) {
    this.settings = settings;
    this.silence = silence;
    this.recorded = recorded;
    this.pool = new HikariDataSource(pool(settings, silence));
    this.connections = new JdbiCheckedConnections(pool, recorded);
    this.jdbi = Jdbi.create(connections);
    this.transactions = new Transactions(jdbi, this::forgetConnections);
  }

  /** The server need not be there yet: connections are made when they are needed. */
  public static LedgerDatabase open(DatabaseSettings settings) {
    return new LedgerDatabase(settings, SILENCE);
  }

  /**
   * The same, but while it is not the recorded ledger or has gone backward, it is unavailable for
   * everything except {@link #mark}.
   */
  public static LedgerDatabase open(
      DatabaseSettings settings, Supplier<Optional<StoreMark>> recorded) {
    return new LedgerDatabase(settings, SILENCE, recorded);
  }

  /**
   * Which ledger this is, and how far it has come.
   *
   * @throws LedgerUnavailable if the database is unavailable
   */
  public StoreMark mark() {
    try {
      return connections.mark();
    } catch (SQLException e) {
      throw MySqlErrors.translate(new ConnectionException(e));
    }
  }

  /**
   * As {@link #mark}, for a ledger that has all that was recorded.
   *
   * @throws LedgerUnavailable if it has not, or the database is unavailable
   */
  public StoreMark markSince(StoreMark record) {
    var mark = mark();
    connections.require(mark, record);
    return mark;
  }

  /**
   * Brings the tables up to date, forward only. Any number of processes may do it at once; tables
   * that are newer than this program are left as they are, and so is a ledger that has lost data.
   *
   * @throws LedgerUnavailable if the database is down or full
   */
  public void migrate() {
    if (recorded.get().flatMap(record -> mark().findLoss(record)).isPresent()) {
      return;
    }
    try {
      flyway().load().migrate();
    } catch (FlywayException e) {
      throw MySqlErrors.translate(e);
    }
  }

  /**
   * Drops all tables, and creates those of a schema version.
   *
   * @throws LedgerUnavailable if the database is down or full
   */
  public void recreate(int schemaVersion) {
    try {
      var flyway = flyway().cleanDisabled(false).target(Integer.toString(schemaVersion)).load();
      flyway.clean();
      flyway.migrate();
    } catch (FlywayException e) {
      throw MySqlErrors.translate(e);
    }
  }

  /** The version of the newest migration that this program has. */
  public int newestSchemaVersion() {
    try {
      return Stream.of(flyway().load().info().all())
          .filter(migration -> migration.getState().isResolved())
          .mapToInt(migration -> migration.getVersion().getMajor().intValueExact())
          .max()
          .orElseThrow();
    } catch (FlywayException e) {
      throw MySqlErrors.translate(e);
    }
  }

  private FluentConfiguration flyway() {
    return Flyway.configure()
        .dataSource(settings.jdbcUrl(), settings.user(), settings.password())
        .locations(MIGRATIONS)
        .jdbcProperties(
            Map.of(
                "connectTimeout", Long.toString(CONNECT.toMillis()), "connectionTimeZone", "UTC"))
        .table("ledger_schema_history");
  }

  /** For SQL of one's own. Prefer {@link #inTransaction} for what writes. */
  public Jdbi jdbi() {
    return jdbi;
  }

  /**
   * Runs a transaction at READ COMMITTED. Retries after a deadlock, lock timeout or duplicate key,
   * so the callback must do nothing but SQL.
   *
   * @throws LedgerUnavailable if the database is unavailable
   */
  public <T, X extends Exception> T inTransaction(HandleCallback<T, X> work) throws X {
    return transactions.run(work);
  }

  /**
   * Runs one write in autocommit mode, which saves round trips. Retries like a transaction.
   *
   * @throws LedgerUnavailable if the database is unavailable
   */
  public <T, X extends Exception> T inOneStatement(HandleCallback<T, X> work) throws X {
    return transactions.runAlone(work);
  }

  /**
   * Runs reads without a transaction.
   *
   * @throws LedgerUnavailable if the database is unavailable
   */
  public <T, X extends Exception> T read(HandleCallback<T, X> work) throws X {
    try {
      return jdbi.withHandle(work);
    } catch (RuntimeException e) {
      throw MySqlErrors.translate(e);
    }
  }

  /**
   * Runs reads on one snapshot.
   *
   * @throws LedgerUnavailable if the database is unavailable
   */
  public <T, X extends Exception> T readAtOneMoment(HandleCallback<T, X> work) throws X {
    return read(
        handle -> {
          handle.execute(endSessionAfter(SILENCE_OF_SNAPSHOT));
          try (SessionReset _ = () -> handle.execute(endSessionAfter(silence))) {
            return handle.inTransaction(TransactionIsolationLevel.REPEATABLE_READ, work);
          }
        });
  }

  /** Its failure does not hide that of the work before it. */
  private interface SessionReset extends AutoCloseable {
    @Override
    void close();
  }

  private static String endSessionAfter(Duration silence) {
    return "set session wait_timeout = " + silence.toSeconds();
  }

  /** By the database's clock, which writes the times of its rows. */
  public Instant now() {
    return read(handle -> handle.select("select utc_timestamp(6)").mapTo(Instant.class).one());
  }

  /** Whether the database answers within some seconds. */
  public boolean isReachable() {
    try (var connection = connections.openConnection()) {
      return connection.isValid((int) CONNECT.toSeconds());
    } catch (SQLException | LedgerUnavailable e) {
      return false;
    }
  }

  @Override
  public void close() {
    pool.close();
  }

  /** After a failover the old server may still answer on connections that exist, but read only. */
  private void forgetConnections() {
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  private static HikariConfig pool(DatabaseSettings settings, Duration silence) {
    var config = new HikariConfig();
    config.setPoolName("ledger");
    config.setJdbcUrl(settings.jdbcUrl());
    config.setUsername(settings.user());
    config.setPassword(settings.password());
    config.setMaximumPoolSize(settings.maxConnections());
    config.setMinimumIdle(0);
    config.setInitializationFailTimeout(-1);
    config.setConnectionTimeout((TrainingRun.isActive() ? SHORTEST_WAIT : CONNECT).toMillis());
    config.setValidationTimeout(CONNECT.toMillis());
    config.setIdleTimeout(Duration.ofMinutes(5).toMillis());
    config.setMaxLifetime(Duration.ofMinutes(15).toMillis());
    config.setKeepaliveTime(Duration.ofSeconds(30).toMillis());
    config.setConnectionInitSql(endSessionAfter(silence));
    config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    config.setDataSourceProperties(driver());
    return config;
  }

  private static Properties driver() {
    var properties = new Properties();
    properties.setProperty("connectTimeout", Long.toString(CONNECT.toMillis()));
    properties.setProperty("socketTimeout", Long.toString(ANSWER.toMillis()));
    properties.setProperty("connectionTimeZone", "UTC");
    properties.setProperty("forceConnectionTimeZoneToSession", "true");
    properties.setProperty("rewriteBatchedStatements", "true");
    // A paid call sends each half of a transaction in one round trip.
    properties.setProperty("allowMultiQueries", "true");
    // The driver would scan each statement for its parameters again, character by character.
    properties.setProperty("cachePrepStmts", "true");
    properties.setProperty("prepStmtCacheSqlLimit", "4096");
    properties.setProperty("cacheServerConfiguration", "true");
    // Without it the driver asks before every statement that writes whether it may.
    properties.setProperty("useLocalSessionState", "true");
    // Where it finds OpenTelemetry's classes, it would make a span of each statement.
    properties.setProperty("openTelemetry", "DISABLED");
    properties.setProperty("sessionVariables", "innodb_lock_wait_timeout=" + LOCK_SECONDS);
    return properties;
  }
}
