package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the status of Jobs and of their pods. */
public final class Jobs {

  private Jobs() {}

  public static Optional<ContainerStateTerminated> terminated(ContainerStatus container) {
    return Optional.ofNullable(container.getState()).map(state -> state.getTerminated());
  }

  /** Leaves out a {@link NetworkWait} that has succeeded, which is no part of a pod's work. */
  public static Stream<ContainerStatus> containers(Pod pod) {
    return pod.getStatus() == null
        ? Stream.empty()
        : Stream.concat(
            pod.getStatus().getInitContainerStatuses().stream()
                .filter(container -> !isFinishedWait(container)),
            pod.getStatus().getContainerStatuses().stream());
  }

  private static boolean isFinishedWait(ContainerStatus container) {
    return NetworkWait.CONTAINER.equals(container.getName())
        && terminated(container).filter(end -> end.getExitCode() == 0).isPresent();
  }

  public static boolean hasFailed(Pod pod) {
    return pod.getStatus() != null && "Failed".equals(pod.getStatus().getPhase());
  }

  /** A finished Job has such a pod only in a cache that lags, so its result is still to come. */
  public static boolean isActive(Pod pod) {
    var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return !pod.isMarkedForDeletion() && ("Pending".equals(phase) || "Running".equals(phase));
  }

  public static boolean belongsTo(Pod pod, Job job) {
    return pod.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getUid().equals(job.getMetadata().getUid()));
  }

  public static boolean hasCondition(Job job, String type) {
    return condition(job, type).isPresent();
  }

  /** Empty unless the condition is True. */
  public static Optional<JobCondition> condition(Job job, String type) {
    return job.getStatus() == null
        ? Optional.empty()
        : job.getStatus().getConditions().stream()
            .filter(c -> type.equals(c.getType()) && "True".equals(c.getStatus()))
            .findFirst();
  }

  public static boolean isSuspended(Job job) {
    return Boolean.TRUE.equals(job.getSpec().getSuspend());
  }

  public static boolean isFinished(Job job) {
    return hasCondition(job, "Complete") || hasCondition(job, "Failed");
  }
}
