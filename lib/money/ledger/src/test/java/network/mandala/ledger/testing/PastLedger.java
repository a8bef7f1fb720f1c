package network.mandala.ledger.testing;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.database.DatabaseSettings;
import network.mandala.ledger.database.LedgerDatabase;

/** A ledger with one connection, whose database clock can be set, so that rows can be old. */
public final class PastLedger implements AutoCloseable {
  private final DatabaseSettings settings;
  private final LedgerDatabase database;
  private Instant now = Instant.EPOCH;

  public PastLedger(DatabaseSettings settings) {
    this.settings = settings;
    database =
        LedgerDatabase.open(
            new DatabaseSettings(settings.jdbcUrl(), settings.user(), settings.password(), 1));
    database.migrate();
  }

  /** Sets both clocks, which then stand still. */
  public Ledger at(Instant time) {
    now = time;
    var seconds = "%d.%06d".formatted(time.getEpochSecond(), time.getNano() / 1000);
    database.read(handle -> handle.execute("set timestamp = " + seconds));
    return ledger();
  }

  public Ledger ledger() {
    return Ledger.on(database, Clock.fixed(now, ZoneOffset.UTC));
  }

  public DatabaseSettings settings() {
    return settings;
  }

  public long count(String tableAndCondition) {
    return database.read(
        handle ->
            handle
                .createQuery("select count(*) from " + tableAndCondition)
                .mapTo(Long.class)
                .one());
  }

  @Override
  public void close() {
    database.close();
  }
}
