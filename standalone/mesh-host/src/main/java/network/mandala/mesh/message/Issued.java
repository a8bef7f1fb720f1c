package network.mandala.mesh.message;

import java.time.Instant;

/**
 * A message, and when its author wrote it. Of two Plans or Budgets for an app, the later counts.
 *
 * @param filesDigest identifies the files that belong to a Plan; empty if there are none
 */
public record Issued(Message message, Instant at, String filesDigest) {
  public Issued(Message message, Instant at) {
    this(message, at, "");
  }
}
