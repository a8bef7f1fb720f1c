package network.mandala.ledger.replay;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/** Remembers requests in the ledger's database: all replicas know them, also after a restart. */
public final class JdbiReplayCache {
  private static final int AT_ONCE = 10_000;
  private static final int DUPLICATE = 1062;

  private final LedgerDatabase database;
  private final String table;
  private final String values;
  private final String column;

  /**
   * The URL of another service, as a client recorded it.
   *
   * @param name 32 bytes
   * @param until when it could not be repeated anyway
   */
  public record Request(byte[] name, Instant until) {}

  public JdbiReplayCache(LedgerDatabase database, ReplayTable table) {
    this.database = database;
    this.table = table.table;
    this.column = table.name;
    this.values = " into %s (expires_at, %s) values (?, ?)".formatted(table.table, table.name);
  }

  /**
   * True for exactly one call per request, across all replicas.
   *
   * @param request 32 bytes that name it
   * @param until when it could not be repeated anyway
   * @throws network.mandala.ledger.database.LedgerUnavailable if that is not known now
   */
  public boolean isFirst(byte[] request, Instant until) {
    return database.inOneStatement(
        handle ->
            handle
                    .createUpdate("insert ignore" + values)
                    .bind(0, time(until))
                    .bind(1, request)
                    .execute()
                == 1);
  }

  /** Whether the request is remembered. Stores nothing. */
  public boolean contains(byte[] request) {
    return database.read(
        handle ->
            handle
                .createQuery("select count(*) > 0 from " + table + " where " + column + " = ?")
                .bind(0, request)
                .mapTo(boolean.class)
                .one());
  }

  /** Forgets all that cannot be repeated any more, some at a time. */
  public void forgetAll(Instant now) {
    for (int left = AT_ONCE; left > 0; ) {
      left = forget(now);
    }
  }

  /**
   * Whether each of them comes for the first time, in their order; of two with the same name one at
   * most does.
   *
   * @throws network.mandala.ledger.database.LedgerUnavailable if that is not known now
   */
  public List<Boolean> areFirst(List<Request> requests) {
    if (areAllFirst(requests)) {
      return Collections.nCopies(requests.size(), true);
    }
    return requests.stream().map(request -> isFirst(request.name(), request.until())).toList();
  }

  /**
   * Inserts all or none in one statement. After a duplicate, which is rare, each is retried alone.
   * Uses plain JDBC because this is a hot path.
   */
  private boolean areAllFirst(List<Request> requests) {
    var sql = "insert" + values + ", (?, ?)".repeat(requests.size() - 1);
    return database.inOneStatement(
        handle -> {
          try (var insert = handle.getConnection().prepareStatement(sql)) {
            int i = 1;
            for (var request : requests) {
              insert.setObject(i++, time(request.until()));
              insert.setBytes(i++, request.name());
            }
            insert.executeUpdate();
            return true;
          } catch (SQLException e) {
            if (e.getErrorCode() == DUPLICATE) {
              return false;
            }
            throw new UnableToExecuteStatementException("not remembered", e, null);
          }
        });
  }

  /**
   * Forgets some that cannot be repeated any more.
   *
   * @return how many, at most 10,000: call it again if so many
   */
  public int forget(Instant now) {
    return database.inTransaction(
        tx ->
            tx.createUpdate("delete from " + table + " where expires_at < :now limit " + AT_ONCE)
                .bind("now", time(now))
                .execute());
  }

  private static LocalDateTime time(Instant at) {
    return at.atOffset(ZoneOffset.UTC).toLocalDateTime();
  }
}
