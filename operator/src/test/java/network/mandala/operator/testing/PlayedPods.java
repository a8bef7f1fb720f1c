package network.mandala.operator.testing;

import static network.mandala.operator.testing.PodReports.container;
import static network.mandala.operator.testing.PodReports.running;
import static network.mandala.operator.testing.PodReports.waiting;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;

/** Says of pods what a kubelet would say: there are none behind the API server of tests. */
public final class PlayedPods {

  private final KubernetesClient client;
  private final String address;

  /**
   * @param address that every pod has
   */
  public PlayedPods(KubernetesClient client, String address) {
    this.client = client;
    this.address = address;
  }

  /** The pod runs and is ready; nothing is written if that has been said. */
  public void serveOnce(Pod pod) {
    var containers = pod.getStatus().getContainerStatuses();
    if (containers.isEmpty() || !Boolean.TRUE.equals(containers.getFirst().getReady())) {
      PodReports.write(client, pod, status(pod, "True", running(), null, 0));
    }
  }

  /** Its program has ended again and again. */
  public void crash(Pod pod, int exitCode, String lastLines) {
    var waiting = waiting("CrashLoopBackOff", null);
    var end =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(exitCode)
            .withMessage(lastLines)
            .endTerminated()
            .build();
    PodReports.write(client, pod, status(pod, "False", waiting, end, 3));
  }

  /** Its first container has ended; others run on, and with none the pod is over. */
  public void finish(Pod pod, int exitCode, String lastLines) {
    var now = Instant.now().toString();
    var end =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(exitCode)
            .withMessage(lastLines)
            .withStartedAt(now)
            .withFinishedAt(now)
            .endTerminated()
            .build();
    var status = status(pod, "False", end, null, 0);
    pod.getSpec().getContainers().stream()
        .skip(1)
        .forEach(
            container ->
                status
                    .getContainerStatuses()
                    .add(container(container.getName(), running()).withReady(true).build()));
    if (status.getContainerStatuses().size() == 1) {
      status.setPhase(exitCode == 0 ? "Succeeded" : "Failed");
    }
    PodReports.write(client, pod, status);
  }

  /** A pod on a node that was told to end has ended. */
  public void end(Pod pod) {
    client.resource(pod).withGracePeriod(0).delete();
  }

  private PodStatus status(
      Pod pod, String ready, ContainerState state, ContainerState last, int restarts) {
    return PodReports.status("Running", ready)
        .withPodIP(address)
        .withContainerStatuses(
            container(pod.getSpec().getContainers().getFirst().getName(), state)
                .withReady("True".equals(ready))
                .withRestartCount(restarts)
                .withLastState(last)
                .build())
        .build();
  }
}
