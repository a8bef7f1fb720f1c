package network.mandala.bridge.project;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.runtime.http.Refusal;

/**
 * Bounds the projects that await their first deposit, of all keys together. Each replica counts for
 * itself, so several can exceed it by what they create in the same moment. Thread-safe.
 */
public final class UnpaidLimit {
  /** One in so many may have a namespace. */
  private static final int NAMESPACE_SHARE = 10;

  private final int most;
  private final Supplier<List<Project>> unpaid;
  private final AtomicInteger creating = new AtomicInteger();
  private final AtomicInteger preparing = new AtomicInteger();

  /**
   * @param most 0: any number
   */
  public UnpaidLimit(int most, Supplier<List<Project>> unpaid) {
    this.most = most;
    this.unpaid = unpaid;
  }

  /** Creates a stranger's project, if there is room. */
  void addProject(Runnable create) {
    within(
        most,
        creating,
        _ -> true,
        create,
        "This provider has too many unpaid projects: try again later, or ask for an invitation");
  }

  /** Gives an unpaid project its namespace, if there is room. */
  void addNamespace(Runnable request) {
    within(
        Math.ceilDiv(most, NAMESPACE_SHARE),
        preparing,
        project -> !FirstDeposit.isAwaitedEmpty(project),
        request,
        "This provider stores no more keys or variables for unpaid projects: top up a project first, then set them");
  }

  private void within(
      int limit, AtomicInteger underway, Predicate<Project> counts, Runnable work, String refusal) {
    int pending = underway.incrementAndGet();
    try {
      if (limit > 0 && unpaid.get().stream().filter(counts).count() + pending > limit) {
        throw Refusal.of(403, refusal);
      }
      work.run();
    } finally {
      underway.decrementAndGet();
    }
  }
}
