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

  /** Lowers the max of a Plan for one instance to 1, and leaves other messages as they are. */
  public Issued keepingSingleInstance() {
    return message instanceof Message.Plan plan && plan.growsFromOne()
        ? new Issued(
            new Message.Plan(plan.appName(), plan.digest(), 1, 1, plan.port()), at, filesDigest)
        : this;
  }
}
