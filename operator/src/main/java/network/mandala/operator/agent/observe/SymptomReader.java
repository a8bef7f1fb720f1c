package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Symptoms;
import network.mandala.operator.agent.decide.workload.AgentPod;
import network.mandala.operator.agent.decide.workload.ReadinessTimeouts;

/** Reads the probe events and the log of an unready pod. Best effort. */
public final class SymptomReader {

  private static final int LINES = 30;
  private static final int MOST_BYTES = 16 * 1024;

  private final KubernetesClient client;
  private final PodLogs logs;

  public SymptomReader(KubernetesClient client) {
    this.client = client;
    this.logs = new PodLogs(client);
  }

  /**
   * Of one pod of the Deployment's release that has run for a while and is not ready.
   *
   * @param deployment null when there is none
   * @return null if there is no such pod, or the read fails
   */
  public Symptoms load(List<Pod> pods, Deployment deployment, Instant now) {
    if (deployment == null) {
      return null;
    }
    var release = LiveDeployment.podsOf(deployment);
    try {
      return pods.stream()
          .filter(pod -> release.equals(pod.getMetadata().getLabels().get(LabelKeys.RELEASE)))
          .filter(pod -> isOverdue(pod, now))
          .findFirst()
          .map(pod -> Symptoms.parse(release, probeFailure(pod), log(pod)))
          .orElse(null);
    } catch (KubernetesClientException e) {
      return null;
    }
  }

  private static boolean isOverdue(Pod pod, Instant now) {
    return !pod.isMarkedForDeletion()
        && pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .filter(status -> !Boolean.TRUE.equals(status.getReady()) && status.getState() != null)
            .map(status -> status.getState().getRunning())
            .filter(running -> running != null && running.getStartedAt() != null)
            .anyMatch(
                running ->
                    !now.isBefore(
                        Instant.parse(running.getStartedAt())
                            .plus(ReadinessTimeouts.REPORT_AFTER)));
  }

  private String probeFailure(Pod pod) {
    return client
        .v1()
        .events()
        .inNamespace(pod.getMetadata().getNamespace())
        .withFields(Map.of("involvedObject.uid", pod.getMetadata().getUid(), "reason", "Unhealthy"))
        .list()
        .getItems()
        .stream()
        .filter(event -> event.getLastTimestamp() != null)
        .max(Comparator.comparing(Event::getLastTimestamp))
        .map(Event::getMessage)
        .orElse("");
  }

  private String log(Pod pod) {
    var log =
        logs.of(pod, AgentPod.CONTAINER)
            .usingTimestamps()
            .limitBytes(MOST_BYTES)
            .tailingLines(LINES)
            .getLog();
    return log == null ? "" : log;
  }
}
