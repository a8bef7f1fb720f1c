package network.mandala.tenant.service.inspection;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.agent.Runtime;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.view.Inspection;
import network.mandala.tenant.api.view.Inspection.Finding;
import network.mandala.tenant.service.exec.PodCommand;

/**
 * Inspects at most two pods: the oldest that is ready, and the newest that is starting. It writes
 * nothing and sends the program no request, so it neither wakes an agent nor keeps it awake.
 *
 * @param exec starts a command in a pod
 */
public record Inspector(Function<PodCommand, ExecSession> exec, UnusedDatabases databases) {
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  /** A program gets this long to use its databases. */
  private static final Duration SETTLED = Duration.ofMinutes(2);

  /** Takes all pods of the agent, oldest first. */
  public Inspection inspect(Agent agent, List<Pod> pods, Instant now) {
    if (agent.getSpec().runtime() == Runtime.STATIC || agent.getSpec().schedule() != null) {
      return Inspection.NOTHING;
    }
    var name = agent.getMetadata().getName();
    var running = pods.stream().filter(Inspector::runsProgram).toList();
    var starting = running.reversed().stream().filter(Inspector::isStarting).findFirst();
    var serving = running.stream().filter(Inspector::isReady).findFirst();
    var withFiles = serving.or(() -> running.stream().findFirst());
    var findings = new ArrayList<Finding>();
    var unchecked = new ArrayList<String>();
    for (var pod : Stream.concat(starting.stream(), withFiles.stream()).distinct().toList()) {
      var result = new PodScanner(exec, TIMEOUT).scan(pod);
      unchecked.addAll(result.unchecked());
      if (starting.equals(Optional.of(pod))) {
        StartingPort.finding(
                agent, pod.getSpec().getContainers().getFirst(), result.scan().sockets())
            // One that has been restarted is more likely to crash than to be slow.
            .filter(found -> !found.kind().equals(Finding.STARTING) || !wasRestarted(pod))
            .ifPresent(findings::add);
      }
      if (withFiles.equals(Optional.of(pod))) {
        findings.addAll(new DataFiles(result.scan()).findings(name, remedy(agent)));
      }
    }
    if (serving
        .flatMap(Inspector::readySince)
        .filter(at -> at.plus(SETTLED).isBefore(now))
        .isPresent()) {
      findings.addAll(databases.findings(agent, pods));
    }
    running.stream()
        .flatMap(
            pod ->
                readySince(pod)
                    .flatMap(
                        since ->
                            RecentCrash.finding(
                                pod.getMetadata().getName(), status(pod), since, now))
                    .stream())
        .findFirst()
        .ifPresent(findings::add);
    return new Inspection(findings, unchecked.stream().distinct().toList());
  }

  /** With {@code --image}, the option {@code --volume} would move the volume that the agent has. */
  private static DataFiles.Remedy remedy(Agent agent) {
    var spec = agent.getSpec();
    return spec.source().image() != null && spec.storage() != null
        ? new DataFiles.Remedy.Setting(spec.storage())
        : new DataFiles.Remedy.Option();
  }

  private static Optional<Instant> readySince(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(ready -> "Ready".equals(ready.getType()) && "True".equals(ready.getStatus()))
        .flatMap(ready -> Stream.ofNullable(ready.getLastTransitionTime()))
        .map(Instant::parse)
        .findFirst();
  }

  private static boolean runsProgram(Pod pod) {
    return PodLabels.COMPONENT_AGENT.equals(pod.getMetadata().getLabels().get(LabelKeys.COMPONENT))
        && !pod.isMarkedForDeletion()
        && pod.getStatus() != null
        && !pod.getStatus().getContainerStatuses().isEmpty()
        && status(pod).getState() != null
        && status(pod).getState().getRunning() != null;
  }

  private static boolean isStarting(Pod pod) {
    return !isReady(pod) && !Boolean.TRUE.equals(status(pod).getStarted());
  }

  private static boolean isReady(Pod pod) {
    return Boolean.TRUE.equals(status(pod).getReady());
  }

  private static boolean wasRestarted(Pod pod) {
    return Objects.requireNonNullElse(status(pod).getRestartCount(), 0) > 0;
  }

  private static ContainerStatus status(Pod pod) {
    return pod.getStatus().getContainerStatuses().getFirst();
  }
}
