package network.mandala.bridge.console;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.ledger.database.LedgerDatabase;

/** The table of sessions. It also returns expired ones. */
record JdbiSessions(LedgerDatabase database) {
  long add(byte[] hash, String identityKey, SignIn signIn, Instant now) {
    return database.inOneStatement(
        handle ->
            handle
                .createUpdate(
                    """
                    insert into console_session (hash, identity_key, method, passkey_id,
                      user_agent, address, signed_in_at, last_used_at)
                    values (:hash, :key, :method, :passkey, :agent, :address, :now, :now)
                    """)
                .bind("hash", hash)
                .bind("key", identityKey)
                .bind("method", signIn.method().name())
                .bind("passkey", signIn.passkeyId())
                .bind("agent", signIn.userAgent())
                .bind("address", signIn.address())
                .bind("now", UtcColumns.of(now))
                .executeAndReturnGeneratedKeys()
                .mapTo(long.class)
                .one());
  }

  Optional<BrowserSession> find(byte[] hash) {
    return database.read(
        handle ->
            handle
                .createQuery("select * from console_session where hash = :hash")
                .bind("hash", hash)
                .map((row, _) -> session(row))
                .findOne());
  }

  Optional<BrowserSession> find(long id) {
    return database.read(
        handle ->
            handle
                .createQuery("select * from console_session where id = :id")
                .bind("id", id)
                .map((row, _) -> session(row))
                .findOne());
  }

  /** The most recently used first. */
  List<BrowserSession> of(String identityKey) {
    return database.read(
        handle ->
            handle
                .createQuery(
                    """
                    select * from console_session where identity_key = :key
                    order by last_used_at desc, id desc
                    """)
                .bind("key", identityKey)
                .map((row, _) -> session(row))
                .list());
  }

  void setLastUse(long id, Instant now) {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate("update console_session set last_used_at = :now where id = :id")
                .bind("now", UtcColumns.of(now))
                .bind("id", id)
                .execute());
  }

  boolean delete(String identityKey, long id) {
    return database.inOneStatement(
        handle ->
            handle
                    .createUpdate(
                        "delete from console_session where id = :id and identity_key = :key")
                    .bind("id", id)
                    .bind("key", identityKey)
                    .execute()
                == 1);
  }

  void deleteUnusedSince(Instant time) {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate("delete from console_session where last_used_at < :time")
                .bind("time", UtcColumns.of(time))
                .execute());
  }

  private static BrowserSession session(ResultSet row) throws SQLException {
    return new BrowserSession(
        row.getLong("id"),
        row.getString("identity_key"),
        new SignIn(
            SignIn.Method.valueOf(row.getString("method")),
            row.getObject("passkey_id", Long.class),
            row.getString("user_agent"),
            row.getString("address")),
        UtcColumns.read(row, "signed_in_at"),
        UtcColumns.read(row, "last_used_at"));
  }
}
