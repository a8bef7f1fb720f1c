package network.mandala.bridge.console;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import network.mandala.ledger.database.LedgerDatabase;

/** The codes of sign-in links. Each is valid once, across all replicas. */
public final class JdbiSignInLinks {
  public static final Duration LIFE = Duration.ofSeconds(60);

  private final LedgerDatabase database;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();

  public JdbiSignInLinks(LedgerDatabase database, Clock clock) {
    this.database = database;
    this.clock = clock;
  }

  /** Returns the code. */
  public String create(String identityKey) {
    var code = Secret.random("", random);
    database.inOneStatement(
        handle ->
            handle
                .createUpdate(
                    """
                    insert into console_link (hash, identity_key, expires_at)
                    values (:hash, :key, :end)
                    """)
                .bind("hash", code.hash())
                .bind("key", identityKey)
                .bind("end", UtcColumns.of(clock.instant().plus(LIFE)))
                .execute());
    return code.text();
  }

  /** The identity key of a valid code, which stays valid. */
  public Optional<String> find(String code) {
    return database.read(
        handle ->
            handle
                .createQuery(
                    """
                    select identity_key from console_link where hash = :hash and expires_at > :now
                    """)
                .bind("hash", new Secret(code).hash())
                .bind("now", UtcColumns.of(clock.instant()))
                .mapTo(String.class)
                .findOne());
  }

  /** The same, for one caller only. */
  public Optional<String> redeem(String code) {
    return find(code).filter(_ -> delete(new Secret(code)));
  }

  public void forgetExpired() {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate("delete from console_link where expires_at <= :now")
                .bind("now", UtcColumns.of(clock.instant()))
                .execute());
  }

  private boolean delete(Secret code) {
    return database.inOneStatement(
        handle ->
            handle
                    .createUpdate("delete from console_link where hash = :hash")
                    .bind("hash", code.hash())
                    .execute()
                == 1);
  }
}
