package network.mandala.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.List;

/** Recognizes a node's absence from its pods alone, without the right to read nodes. Pure. */
public final class LostNodes {
  /** The scheduler's wording has changed between versions. */
  private static final List<String> BOUND_ELSEWHERE =
      List.of("volume node affinity conflict", "PersistentVolume's node affinity");

  private static final List<String> FULL = List.of("Insufficient ", "Too many pods");

  private LostNodes() {}

  /**
   * Whether the pod's node has stopped reporting. The phase stays as it was. Kubernetes turns Ready
   * off, which a kubelet would do for ContainersReady too, and later evicts the pod.
   */
  public static boolean holds(Pod pod) {
    var status = pod.getStatus();
    if (status == null
        || "Failed".equals(status.getPhase())
        || "Succeeded".equals(status.getPhase())) {
      return false;
    }
    var conditions = status.getConditions();
    return conditions.stream().anyMatch(it -> "DeletionByTaintManager".equals(it.getReason()))
        || (conditions.stream().anyMatch(it -> is(it, "ContainersReady", "True"))
            && conditions.stream()
                .filter(it -> !"ReadinessGatesNotReady".equals(it.getReason()))
                .anyMatch(it -> is(it, "Ready", "False")));
  }

  /** Whether the scheduler says that a volume's node takes no pods, and not for lack of room. */
  public static boolean strandsVolume(String schedulerMessage) {
    return BOUND_ELSEWHERE.stream().anyMatch(schedulerMessage::contains)
        && FULL.stream().noneMatch(schedulerMessage::contains);
  }

  private static boolean is(PodCondition condition, String type, String status) {
    return type.equals(condition.getType()) && status.equals(condition.getStatus());
  }
}
