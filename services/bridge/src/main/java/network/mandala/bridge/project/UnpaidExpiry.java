package network.mandala.bridge.project;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.kubernetes.tenant.ProjectBlock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes projects that never got their first deposit. It spares each that has a namespace, or was
 * blocked within its lifetime, and deletes nothing while the ledger is unavailable.
 *
 * @param lifetime zero: nothing expires
 * @param holdsSomething whether the project with this ID has money, a payment or stored settings
 */
public record UnpaidExpiry(
    ProjectStore projects, Duration lifetime, Predicate<String> holdsSomething, Clock clock) {
  private static final Logger log = LoggerFactory.getLogger(UnpaidExpiry.class);

  public void sweep() {
    if (lifetime.isZero()) {
      return;
    }
    var createdBefore = clock.instant().minus(lifetime);
    for (var project : projects.unpaid()) {
      var id = project.getMetadata().getName();
      if (FirstDeposit.isAwaitedEmpty(project)
          && ProjectBlock.periodsStart(project, clock.instant())
              .filter(createdBefore::isAfter)
              .isPresent()
          && Instant.parse(project.getMetadata().getCreationTimestamp()).isBefore(createdBefore)
          && !holdsSomething.test(id)
          && projects.deleteIfUnchanged(project)) {
        log.info("Deleting project {}, which was never paid for", id);
      }
    }
  }
}
