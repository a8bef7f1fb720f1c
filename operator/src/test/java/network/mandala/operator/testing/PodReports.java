package network.mandala.operator.testing;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import network.mandala.operator.reconcile.NetworkWait;
import org.awaitility.Awaitility;

/** Builds and writes the status that a kubelet reports for a pod. */
public final class PodReports {
  private PodReports() {}

  public static PodStatusBuilder status(String phase, String ready) {
    return new PodStatusBuilder()
        .withPhase(phase)
        .withStartTime(Instant.now().toString())
        .withConditions(
            new PodConditionBuilder()
                .withType("Ready")
                .withStatus(ready)
                .withLastTransitionTime(Instant.now().toString())
                .build());
  }

  public static ContainerStatusBuilder container(String name, ContainerState state) {
    return new ContainerStatusBuilder()
        .withName(name)
        .withImage("")
        .withImageID("")
        .withReady(false)
        .withRestartCount(0)
        .withState(state);
  }

  public static ContainerState running() {
    return new ContainerStateBuilder()
        .withNewRunning()
        .withStartedAt(Instant.now().toString())
        .endRunning()
        .build();
  }

  public static ContainerState waiting(String reason, String message) {
    return new ContainerStateBuilder()
        .withNewWaiting()
        .withReason(reason)
        .withMessage(message)
        .endWaiting()
        .build();
  }

  public static void write(KubernetesClient client, Pod pod, PodStatus status) {
    Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> isWritten(client, pod, status));
  }

  /** A container of a project's pod has a status only after the wait for its network. */
  private static PodStatus afterNetworkWait(PodStatus status) {
    var steps = status.getInitContainerStatuses();
    if ((steps.isEmpty() && status.getContainerStatuses().isEmpty())
        || steps.stream().anyMatch(step -> step.getName().equals(NetworkWait.CONTAINER))) {
      return status;
    }
    var ended =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(0)
            .withReason("Completed")
            .endTerminated()
            .build();
    return new PodStatusBuilder(status)
        .addToInitContainerStatuses(
            0, container(NetworkWait.CONTAINER, ended).withReady(true).build())
        .build();
  }

  /** The controllers may change the pod, or delete it, while this is written. */
  private static boolean isWritten(KubernetesClient client, Pod pod, PodStatus status) {
    var live = client.resource(pod).get();
    if (live == null) {
      return true;
    }
    live.setStatus(afterNetworkWait(status));
    try {
      client.resource(live).updateStatus();
      return true;
    } catch (KubernetesClientException e) {
      return switch (e.getCode()) {
        case HttpURLConnection.HTTP_NOT_FOUND -> true;
        case HttpURLConnection.HTTP_CONFLICT -> false;
        default -> throw e;
      };
    }
  }
}
