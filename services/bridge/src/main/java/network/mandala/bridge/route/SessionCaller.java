package network.mandala.bridge.route;

import java.time.Instant;
import network.mandala.identity.PublicKey;

/**
 * A signed-in browser, which acts as its identity key.
 *
 * @param signedInAt stays the same over renewals, like the ID
 * @param confirmedAt the sign-in or its last renewal
 * @param expiresAt unless it is used again before
 */
public record SessionCaller(
    long id, PublicKey identity, Instant signedInAt, Instant confirmedAt, Instant expiresAt) {
  /** Tells a session's token from a project's. */
  public static final String TOKEN_PREFIX = "ms_";
}
