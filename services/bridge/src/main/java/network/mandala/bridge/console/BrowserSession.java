package network.mandala.bridge.console;

import java.time.Duration;
import java.time.Instant;

/**
 * A signed-in browser.
 *
 * @param signIn how it began
 * @param signedInAt when it began; with the ID, it names the session for as long as that lasts
 * @param confirmedAt when the person last proved their key: at the beginning, or at a renewal
 * @param lastUsedAt exact to a minute
 */
public record BrowserSession(
    long id,
    String identityKey,
    SignIn signIn,
    Instant signedInAt,
    Instant confirmedAt,
    Instant lastUsedAt) {
  static final Duration IDLE = Duration.ofHours(1);
  static final Duration LIFE = Duration.ofHours(12);

  /** Unless it is used again before. */
  public Instant expiresAt() {
    var idle = lastUsedAt.plus(IDLE);
    return idle.isBefore(latestEnd()) ? idle : latestEnd();
  }

  /** However often it is used, unless it is renewed. */
  public Instant latestEnd() {
    return confirmedAt.plus(LIFE);
  }

  boolean isValidAt(Instant now) {
    return now.isBefore(expiresAt());
  }

  BrowserSession usedAt(Instant now) {
    return new BrowserSession(id, identityKey, signIn, signedInAt, confirmedAt, now);
  }

  BrowserSession renewedAt(Instant now) {
    return new BrowserSession(id, identityKey, signIn, signedInAt, now, now);
  }
}
