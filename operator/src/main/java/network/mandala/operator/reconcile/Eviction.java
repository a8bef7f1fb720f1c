package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.Optional;

/**
 * The kubelet has stopped a pod for good, to get back disk or memory.
 *
 * @param message the kubelet's, as a sentence
 */
public record Eviction(String message) {
  public static Optional<Eviction> of(Pod pod) {
    return Optional.ofNullable(pod.getStatus())
        .filter(status -> "Evicted".equals(status.getReason()))
        .map(status -> Objects.requireNonNullElse(status.getMessage(), "No cause was given"))
        .map(message -> new Eviction(Conditions.sentence(message)));
  }

  /** Otherwise the node ran short. */
  public boolean isOverDiskLimit() {
    return message.contains("exceeds the limit")
        || message.contains("exceeds the total limit")
        || message.contains("exceeded its local ephemeral storage limit");
  }
}
