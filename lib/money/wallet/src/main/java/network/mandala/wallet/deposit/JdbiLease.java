package network.mandala.wallet.deposit;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import network.mandala.ledger.database.LedgerDatabase;

/**
 * Lets one replica watch, so that together they keep the index's rate. Credits are safe without it.
 */
final class JdbiLease {
  private static final Duration LASTS = Duration.ofSeconds(30);
  private static final Duration RENEW = Duration.ofSeconds(5);

  private final LedgerDatabase database;
  private final Clock clock;
  private final String holder = UUID.randomUUID().toString();
  private Instant askedAt = Instant.EPOCH;
  private volatile boolean held;

  JdbiLease(LedgerDatabase database, Clock clock) {
    this.database = database;
    this.clock = clock;
  }

  /** Takes or renews it; false while another replica has it. For one thread. */
  boolean acquire() {
    var now = clock.instant();
    if (Duration.between(askedAt, now).abs().compareTo(RENEW) >= 0) {
      held =
          database.inOneStatement(
                  tx ->
                      tx.createUpdate(
                              """
                              update deposit_watcher
                              set holder = :holder, leased_until = utc_timestamp(6) + interval :lasts second
                              where holder = :holder or leased_until <= utc_timestamp(6)
                                or leased_until > utc_timestamp(6) + interval 2 * :lasts second
                              """)
                          .bind("holder", holder)
                          .bind("lasts", LASTS.toSeconds())
                          .execute())
              == 1;
      askedAt = now;
    }
    return held;
  }

  /** As of the last {@link #acquire}. Thread-safe. */
  boolean isHeld() {
    return held;
  }

  void release() {
    if (held) {
      database.inOneStatement(
          tx ->
              tx.execute(
                  "update deposit_watcher set leased_until = utc_timestamp(6) where holder = ?",
                  holder));
    }
  }
}
