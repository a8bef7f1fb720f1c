package network.mandala.market.capacity;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;

/** Decides what a node has left for agents. Pure. */
final class NodeCapacity {
  private NodeCapacity() {}

  /**
   * @param requested by the pods on it
   */
  static Resources free(Node node, Resources requested) {
    if (!Readiness.isNodeReady(node) || Boolean.TRUE.equals(node.getSpec().getUnschedulable())) {
      return Resources.NONE;
    }
    var left = Resources.of(node.getStatus().getAllocatable()).minus(requested);
    var taints =
        node.getSpec().getTaints().stream()
            .filter(taint -> !taint.getEffect().equals("PreferNoSchedule"))
            .toList();
    // Only agents with a GPU tolerate a taint, and only this one.
    if (left.pods() == 0
        || !taints.stream()
            .allMatch(
                taint ->
                    taint.getKey().equals(Resources.GPU)
                        && taint.getEffect().equals("NoSchedule"))) {
      return Resources.NONE;
    }
    return taints.isEmpty() ? left : new Resources(0, 0, left.gpus(), left.pods());
  }
}
