package network.mandala.bridge.project;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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
  private final Duration lifetime;
  private final Clock clock;
  private final Supplier<List<Project>> unpaid;
  private final AtomicInteger creating = new AtomicInteger();
  private final AtomicInteger preparing = new AtomicInteger();

  /**
   * @param most 0: any number
   * @param lifetime of an empty project; zero: unlimited
   */
  public UnpaidLimit(int most, Duration lifetime, Supplier<List<Project>> unpaid, Clock clock) {
    this.most = most;
    this.lifetime = lifetime;
    this.clock = clock;
    this.unpaid = unpaid;
  }

  /** Creates a stranger's project, if there is room. */
  void addProject(Runnable create) {
    within(
        most,
        creating,
        this::isWithinLifetime,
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

  /** One that cannot expire, as with one satoshi on it, must not take a place for good. */
  private boolean isWithinLifetime(Project project) {
    return lifetime.isZero()
        || Instant.parse(project.getMetadata().getCreationTimestamp())
            .isAfter(clock.instant().minus(lifetime));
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
