package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The children that were last found as desired. A rollout reconciles a resource several times
 * within seconds, and most of its children are the same each time. Thread-safe.
 */
final class RecentChecks {

  private static final int MOST = 1024;

  /** Annotation that the Deployment controller writes with the status. */
  private static final String ROLLOUT_NUMBER = "deployment.kubernetes.io/revision";

  private record Check(HasMetadata desired, Object version) {}

  /** By UID, oldest first. */
  private final SequencedMap<String, Check> checks = new LinkedHashMap<>();

  /** Whether this version of the live object has passed for an equal desired one. */
  @SuppressWarnings("ReferenceEquality")
  boolean hasPassed(HasMetadata desired, HasMetadata live) {
    var check = find(live.getMetadata().getUid());
    return check != null
        && check.version().equals(versionOf(live))
        // The same instance may have been changed since.
        && check.desired() != desired
        && check.desired().equals(desired);
  }

  synchronized void passed(HasMetadata desired, HasMetadata live) {
    checks.putLast(live.getMetadata().getUid(), new Check(desired, versionOf(live)));
    if (checks.size() > MOST) {
      checks.pollFirstEntry();
    }
  }

  /** A Deployment's status changes with each step of a rollout, and cannot be drift. */
  private static Object versionOf(HasMetadata live) {
    var metadata = live.getMetadata();
    if (!(live instanceof Deployment) || metadata.getGeneration() == null) {
      return metadata.getResourceVersion();
    }
    var annotations = new HashMap<>(metadata.getAnnotations());
    annotations.remove(ROLLOUT_NUMBER);
    return Arrays.asList(
        metadata.getGeneration(),
        metadata.getLabels(),
        annotations,
        metadata.getOwnerReferences(),
        metadata.getFinalizers());
  }

  private synchronized Check find(String uid) {
    return checks.get(uid);
  }
}
