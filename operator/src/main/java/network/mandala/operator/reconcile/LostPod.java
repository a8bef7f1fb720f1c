package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.kubernetes.LostNodes;

/** A pod on a node that has stopped reporting. It may still run there. */
public record LostPod(String name, String node) {

  /** Includes pods that are being deleted: only their node can confirm their end. */
  public static Optional<LostPod> among(Stream<Pod> pods) {
    return pods.filter(LostNodes::holds)
        .findFirst()
        .map(pod -> new LostPod(pod.getMetadata().getName(), pod.getSpec().getNodeName()));
  }

  /** For a pod that Kubernetes replaces without waiting for its node. */
  public String describeReplaceable() {
    return cause() + " A new pod starts on another node in a few minutes, unless it returns.";
  }

  /**
   * @param waiting what cannot go on until the pod has ended, such as "The build"
   */
  public String describeBlocking(String waiting) {
    return "%s %s waits until the node is back, or the provider takes it out of service. If this lasts, tell the provider."
        .formatted(cause(), waiting);
  }

  private String cause() {
    return "Pod %s is on node %s, which is unreachable.".formatted(name, node);
  }
}
