package network.mandala.bridge.console;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;

/** The table of sessions. It also returns expired ones. */
record JdbiSessions(LedgerDatabase database) {
  long add(byte[] hash, String identityKey, SignIn signIn, Instant now) {
    return database.inTransaction(
        handle -> {
          lockPasskey(handle, signIn);
          return handle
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
              .one();
        });
  }

  /** Replaces the session's token. False if the session has ended meanwhile. */
  boolean renew(long id, byte[] hash, SignIn signIn, Instant now) {
    return database.inTransaction(
        handle -> {
          lockPasskey(handle, signIn);
          int renewed =
              handle
                  .createUpdate(
                      """
                      update console_session
                      set first_hash = coalesce(first_hash, hash), hash = :hash,
                        confirmed_at = :now, last_used_at = :now
                      where id = :id
                      """)
                  .bind("hash", hash)
                  .bind("now", UtcColumns.of(now))
                  .bind("id", id)
                  .execute();
          if (renewed == 1 && signIn.passkeyId() != null) {
            handle
                .createUpdate(
                    """
                    insert ignore into console_session_passkey (session_id, passkey_id)
                    values (:id, :passkey)
                    """)
                .bind("id", id)
                .bind("passkey", signIn.passkeyId())
                .execute();
          }
          return renewed == 1;
        });
  }

  /** Makes the passkey's removal wait, so that it finds this session. Refuses if it came first. */
  private static void lockPasskey(Handle handle, SignIn signIn) {
    if (signIn.passkeyId() != null
        && handle
            .createQuery("select id from console_passkey where id = :id for share")
            .bind("id", signIn.passkeyId())
            .mapTo(long.class)
            .findOne()
            .isEmpty()) {
      throw Passkey.unknown();
    }
  }

  /** By the hash of its first token, also after renewals. */
  Optional<BrowserSession> findBegunWith(byte[] hash) {
    return select("first_hash = :value or hash = :value", hash).stream().findFirst();
  }

  Optional<BrowserSession> find(byte[] hash) {
    return select("hash = :value", hash).stream().findFirst();
  }

  Optional<BrowserSession> find(long id) {
    return select("id = :value", id).stream().findFirst();
  }

  /** The most recently used first. */
  List<BrowserSession> of(String identityKey) {
    return select("identity_key = :value order by last_used_at desc, id desc", identityKey);
  }

  private List<BrowserSession> select(String condition, Object value) {
    return database.read(
        handle ->
            handle
                .createQuery("select * from console_session where " + condition)
                .bind("value", value)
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
    var signedInAt = UtcColumns.read(row, "signed_in_at");
    return new BrowserSession(
        row.getLong("id"),
        row.getString("identity_key"),
        new SignIn(
            SignIn.Method.valueOf(row.getString("method")),
            row.getObject("passkey_id", Long.class),
            row.getString("user_agent"),
            row.getString("address")),
        signedInAt,
        Objects.requireNonNullElse(UtcColumns.read(row, "confirmed_at"), signedInAt),
        UtcColumns.read(row, "last_used_at"));
  }
}
