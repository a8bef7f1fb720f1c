package network.mandala.bridge.session;

import java.time.Instant;

/** Remembers which requests were answered, for all replicas. */
public interface ReplayCache {
  /**
   * True for exactly one call per request, across all replicas.
   *
   * @param request 32 bytes that name it
   * @param until when it could not be repeated anyway
   * @throws network.mandala.ledger.database.LedgerUnavailable if that is not known now
   */
  boolean isFirst(byte[] request, Instant until);
}
