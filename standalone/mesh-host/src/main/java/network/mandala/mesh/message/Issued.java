package network.mandala.mesh.message;

import java.time.Instant;

/**
 * A message, and when its author wrote it. Of two Plans or Budgets for an app, the later counts.
 */
public record Issued(Message message, Instant at) {}
