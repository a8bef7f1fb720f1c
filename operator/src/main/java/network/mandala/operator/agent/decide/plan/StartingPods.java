package network.mandala.operator.agent.decide.plan;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.PodProblem;

/**
 * The pods that are slow to accept connections, and may listen on localhost alone. Each gets a
 * forwarder. Other pods pay nothing, and none is restarted. Pure.
 */
public final class StartingPods {
  /** The name of the forwarder's container. */
  public static final String FORWARDER = "localhost";

  private static final Duration AFTER = Duration.ofSeconds(5);

  /** It counts against the pod's memory limit. */
  private static final Quantity LEAST_MEMORY = Quantity.parse("256Mi");

  private StartingPods() {}

  public static List<Pod> needingForwarder(Observed observed, AgentPlan.Run run, Instant now) {
    return of(observed, run)
        .filter(pod -> dueAt(pod).filter(due -> !due.isAfter(now)).isPresent())
        .toList();
  }

  public static Stream<Duration> untilDue(Observed observed, AgentPlan.Run run, Instant now) {
    return of(observed, run)
        .flatMap(pod -> dueAt(pod).stream())
        .filter(now::isBefore)
        .map(due -> Duration.between(now, due));
  }

  private static Stream<Pod> of(Observed observed, AgentPlan.Run run) {
    return run.target().content().hasPort()
        ? observed.podsOfRelease(run.target().podsId())
        : Stream.empty();
  }

  private static Optional<Instant> dueAt(Pod pod) {
    if (!PodProblem.isActive(pod)
        || pod.getStatus().getEphemeralContainerStatuses().stream()
            .anyMatch(status -> FORWARDER.equals(status.getName()))
        || pod.getSpec()
                .getContainers()
                .getFirst()
                .getResources()
                .getLimits()
                .getOrDefault("memory", LEAST_MEMORY)
                .compareTo(LEAST_MEMORY)
            < 0) {
      return Optional.empty();
    }
    return pod.getStatus().getContainerStatuses().stream()
        .filter(
            status ->
                !Boolean.TRUE.equals(status.getStarted())
                    && !Boolean.TRUE.equals(status.getReady()))
        .findFirst()
        .map(ContainerStatus::getState)
        .map(ContainerState::getRunning)
        .map(running -> running.getStartedAt())
        .map(start -> Instant.parse(start).plus(AFTER));
  }
}
