package network.mandala.billing.tick;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.project.Namespaces;
import network.mandala.ledger.project.LedgerProject;

/**
 * Maps namespaces to projects. Closed projects stay for a while, because their last windows are
 * charged later. Not thread-safe.
 */
final class ProjectIndex {

  private static final Duration REMEMBERED = Duration.ofHours(1);

  private record Owner(String projectId, Instant seen) {}

  private final Map<String, Owner> owners = new HashMap<>();

  /** Takes the projects that are open now. */
  void update(List<LedgerProject> open, Instant now) {
    for (var project : open) {
      var owner = new Owner(project.projectId(), now);
      owners.put(project.namespace(), owner);
      owners.put(Namespaces.BUILDS_PREFIX + project.name(), owner);
    }
    owners.values().removeIf(owner -> owner.seen().isBefore(now.minus(REMEMBERED)));
  }

  /** The id of the project that a namespace belongs to. */
  Optional<String> find(String namespace) {
    return Optional.ofNullable(owners.get(namespace)).map(Owner::projectId);
  }
}
