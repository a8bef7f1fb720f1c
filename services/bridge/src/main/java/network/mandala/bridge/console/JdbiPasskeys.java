package network.mandala.bridge.console;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.identity.Sha256;
import network.mandala.ledger.database.LedgerDatabase;

/** The table of passkeys. */
record JdbiPasskeys(LedgerDatabase database) {
  /** False if the credential is there already, for any identity. */
  boolean add(String identityKey, String name, Passkey.Credential credential, Instant now) {
    return database.inOneStatement(
        handle ->
            handle
                    .createUpdate(
                        """
                        insert ignore into console_passkey (credential_hash, credential_id,
                          credential, sign_count, identity_key, name, created_at)
                        values (:hash, :id, :data, :count, :key, :name, :now)
                        """)
                    .bind("hash", Sha256.of(credential.id()))
                    .bind("id", credential.id())
                    .bind("data", credential.data())
                    .bind("count", credential.signCount())
                    .bind("key", identityKey)
                    .bind("name", name)
                    .bind("now", UtcColumns.of(now))
                    .execute()
                == 1);
  }

  Optional<Passkey> find(byte[] credentialId) {
    return database.read(
        handle ->
            handle
                .createQuery("select * from console_passkey where credential_hash = :hash")
                .bind("hash", Sha256.of(credentialId))
                .map((row, _) -> passkey(row))
                .findOne());
  }

  /** The oldest first. */
  List<Passkey> of(String identityKey) {
    return database.read(
        handle ->
            handle
                .createQuery("select * from console_passkey where identity_key = :key order by id")
                .bind("key", identityKey)
                .map((row, _) -> passkey(row))
                .list());
  }

  void recordUse(long id, long signCount, Instant now) {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate(
                    """
                    update console_passkey
                    set sign_count = greatest(sign_count, :count), last_used_at = :now
                    where id = :id
                    """)
                .bind("count", signCount)
                .bind("now", UtcColumns.of(now))
                .bind("id", id)
                .execute());
  }

  /** With the sessions that it began or renewed. */
  boolean delete(String identityKey, long id) {
    return database.inTransaction(
        handle -> {
          int deleted =
              handle
                  .createUpdate(
                      "delete from console_passkey where id = :id and identity_key = :key")
                  .bind("id", id)
                  .bind("key", identityKey)
                  .execute();
          handle
              .createUpdate(
                  """
                  delete from console_session
                  where identity_key = :key and (passkey_id = :id or exists (
                    select 1 from console_session_passkey used
                    where used.session_id = console_session.id and used.passkey_id = :id))
                  """)
              .bind("id", id)
              .bind("key", identityKey)
              .execute();
          return deleted == 1;
        });
  }

  private static Passkey passkey(ResultSet row) throws SQLException {
    return new Passkey(
        row.getLong("id"),
        row.getString("identity_key"),
        row.getString("name"),
        new Passkey.Credential(
            row.getBytes("credential_id"), row.getBytes("credential"), row.getLong("sign_count")),
        UtcColumns.read(row, "created_at"),
        UtcColumns.read(row, "last_used_at"));
  }
}
