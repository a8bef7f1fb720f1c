package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Ends pods whose routes and data are being deleted: they have nothing to drain or to save. */
public final class PodRemoval {

  /** With 0 the pod would be forgotten while its program still runs. */
  private static final long GRACE_SECONDS = 1;

  private PodRemoval() {}

  /** Pods that end already are left alone: a kubelet keeps to the first grace period. */
  public static void endAtOnce(KubernetesClient client, List<Pod> pods) {
    pods.stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .forEach(pod -> client.resource(pod).withGracePeriod(GRACE_SECONDS).delete());
  }
}
