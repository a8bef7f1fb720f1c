package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The children that were last found as desired. A rollout reconciles a resource several times
 * within seconds, and most of its children are the same each time. Thread-safe.
 */
final class RecentChecks {

  private static final int MOST = 1024;

  private record Check(HasMetadata desired, String resourceVersion) {}

  /** By UID, oldest first. */
  private final SequencedMap<String, Check> checks = new LinkedHashMap<>();

  /** Whether this version of the live object has passed for an equal desired one. */
  boolean hasPassed(HasMetadata desired, HasMetadata live) {
    var check = find(live.getMetadata().getUid());
    return check != null
        && check.resourceVersion().equals(live.getMetadata().getResourceVersion())
        // The same instance may have been changed since.
        && check.desired() != desired
        && check.desired().equals(desired);
  }

  synchronized void passed(HasMetadata desired, HasMetadata live) {
    var metadata = live.getMetadata();
    checks.putLast(metadata.getUid(), new Check(desired, metadata.getResourceVersion()));
    if (checks.size() > MOST) {
      checks.pollFirstEntry();
    }
  }

  private synchronized Check find(String uid) {
    return checks.get(uid);
  }
}
