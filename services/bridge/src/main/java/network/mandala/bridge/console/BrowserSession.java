package network.mandala.bridge.console;

import java.time.Duration;
import java.time.Instant;

/**
 * A signed-in browser.
 *
 * @param lastUsedAt exact to a minute
 */
public record BrowserSession(
    long id, String identityKey, SignIn signIn, Instant signedInAt, Instant lastUsedAt) {
  static final Duration IDLE = Duration.ofHours(1);
  static final Duration LIFE = Duration.ofHours(12);

  /** Unless it is used again before. */
  public Instant expiresAt() {
    var idle = lastUsedAt.plus(IDLE);
    return idle.isBefore(latestEnd()) ? idle : latestEnd();
  }

  /** However often it is used. */
  public Instant latestEnd() {
    return signedInAt.plus(LIFE);
  }

  boolean isValidAt(Instant now) {
    return now.isBefore(expiresAt());
  }

  BrowserSession usedAt(Instant now) {
    return new BrowserSession(id, identityKey, signIn, signedInAt, now);
  }
}
