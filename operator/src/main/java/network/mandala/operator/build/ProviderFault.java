package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.Set;
import network.mandala.operator.reconcile.Eviction;
import network.mandala.operator.reconcile.Jobs;

/**
 * Decides whether a build attempt failed through the provider's fault, which makes it free. Pure.
 *
 * <p>A tenant who could provoke that verdict would compute for free. So the exit code and the text
 * of the tenant's step never count. Neither does a failure that its code can prepare for a later
 * step, such as a full disk, a crash of the builder or a refused image.
 */
public final class ProviderFault {

  /** Reasons of the condition DisruptionTarget. The kubelet's own also stands for evictions. */
  private static final Set<String> DISRUPTIONS =
      Set.of(
          "PreemptionByScheduler",
          "EvictionByEvictionAPI",
          "DeletionByTaintManager",
          "DeletionByPodGC");

  /** Reasons of a pod whose node shut down, or needed the room for a critical pod. */
  private static final Set<String> ENDED_BY_NODE =
      Set.of("Terminated", "NodeShutdown", "Preempting");

  /** The kubelet also says the second of containers that it never started. */
  private static final Set<String> LOST = Set.of("Unknown", "ContainerStatusUnknown");

  private ProviderFault() {}

  /** False while the attempt may still succeed, and for one that has made its image. */
  public static boolean hasEnded(Pod pod) {
    if (pod.getStatus() == null || hasMadeImage(pod)) {
      return false;
    }
    if (isDisrupted(pod)) {
      return Jobs.hasFailed(pod) || pod.isMarkedForDeletion();
    }
    // A tenant can have a pod deleted, and its containers may then count as lost.
    if (!Jobs.hasFailed(pod) || pod.isMarkedForDeletion()) {
      return false;
    }
    var eviction = Eviction.of(pod);
    if (eviction.isPresent()) {
      return !eviction.get().isOverDiskLimit() && !mayHaveRunTenantCode(pod);
    }
    if ("DeadlineExceeded".equals(pod.getStatus().getReason())) {
      return !mayHaveTriedTenantImage(pod)
          && Jobs.containers(pod)
              .filter(ProviderFault::hasStarted)
              .allMatch(step -> !isOfTenant(step) && hasSucceeded(step));
    }
    return Jobs.containers(pod)
        .filter(step -> Jobs.terminated(step).isPresent() && !hasSucceeded(step))
        .findFirst()
        .map(step -> isInStep(pod, step, Jobs.terminated(step).orElseThrow()))
        .orElseGet(() -> !mayHaveRunTenantCode(pod));
  }

  /** Whether Kubernetes took the pod from its node for a reason outside the pod. */
  static boolean isDisrupted(Pod pod) {
    return ENDED_BY_NODE.contains(String.valueOf(pod.getStatus().getReason()))
        || pod.getStatus().getConditions().stream()
            .filter(it -> "DisruptionTarget".equals(it.getType()) && "True".equals(it.getStatus()))
            .anyMatch(it -> DISRUPTIONS.contains(String.valueOf(it.getReason())));
  }

  private static boolean hasMadeImage(Pod pod) {
    return Jobs.containers(pod)
        .filter(step -> !isOfTenant(step) && !BuildSteps.SITE.equals(step.getName()))
        .flatMap(step -> Jobs.terminated(step).stream())
        .flatMap(end -> BuildResult.parse(end.getMessage()).stream())
        .anyMatch(BuildResult.Image.class::isInstance);
  }

  private static boolean isInStep(Pod pod, ContainerStatus step, ContainerStateTerminated end) {
    if (LOST.contains(String.valueOf(end.getReason()))) {
      return true;
    }
    if ("StartError".equals(end.getReason())) {
      return (isOfTenant(step) && !mayHaveTriedTenantImage(pod)) || !mayHaveRunTenantCode(pod);
    }
    return !isOfTenant(step)
        && BuildResult.parse(end.getMessage()).orElse(null) instanceof BuildResult.Failure failure
        && (failure.outage()
            || (failure.reason().equals("BaseImageNotFound") && !mayHaveRunTenantCode(pod)));
  }

  /** The status of a tenant's step can be lost, so the end of the step before it counts too. */
  private static boolean mayHaveRunTenantCode(Pod pod) {
    return Jobs.containers(pod)
        .anyMatch(
            step ->
                isOfTenant(step)
                    ? hasStarted(step)
                    : BuildSteps.FETCH.equals(step.getName()) && hasSucceeded(step));
  }

  /** The tenant names the image of the buildpacks, so it may be missing or unable to start. */
  private static boolean mayHaveTriedTenantImage(Pod pod) {
    return mayHaveRunTenantCode(pod)
        && Jobs.containers(pod).anyMatch(step -> BuildSteps.BUILDPACKS.equals(step.getName()));
  }

  /** Whether the source was fetched, but the step in the tenant's image never began. */
  static boolean hasAwaitedTenantImage(Pod pod) {
    return mayHaveTriedTenantImage(pod)
        && Jobs.containers(pod)
            .filter(ProviderFault::isOfTenant)
            .noneMatch(ProviderFault::hasStarted);
  }

  private static boolean isOfTenant(ContainerStatus step) {
    return BuildSteps.OF_TENANT.contains(step.getName());
  }

  private static boolean hasSucceeded(ContainerStatus step) {
    return Jobs.terminated(step).filter(end -> end.getExitCode() == 0).isPresent();
  }

  private static boolean hasStarted(ContainerStatus step) {
    return step.getContainerID() != null
        || Optional.ofNullable(step.getLastState()).map(last -> last.getTerminated()).isPresent()
        || Optional.ofNullable(step.getState()).map(state -> state.getRunning()).isPresent()
        || Jobs.terminated(step)
            .filter(end -> !"ContainerStatusUnknown".equals(end.getReason()))
            .isPresent();
  }
}
