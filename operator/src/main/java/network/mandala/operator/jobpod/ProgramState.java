package network.mandala.operator.jobpod;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.operator.quota.QuotaShortage;
import network.mandala.operator.reconcile.PodProblem;

/** The state of a program, derived from its Job and pods. Pure. */
public sealed interface ProgramState {

  record Starting(InferenceJobReason reason, String message) implements ProgramState {}

  record Running(String pod, Instant since) implements ProgramState {}

  /** It succeeded, and its output can be fetched from the pod's address. */
  record Ended(String pod, String address, Instant startedAt, Instant endedAt)
      implements ProgramState {}

  /** It failed and is not retried. */
  record Failed(InferenceJobReason reason, String message) implements ProgramState {}

  static ProgramState of(Job job, List<Pod> pods, List<ResourceQuota> quotas, String registryHost) {
    if (hasFailed(job)) {
      return new Failed(
          InferenceJobReason.RUNNER_FAILED,
          pods.stream()
              .flatMap(pod -> PodProblem.findNetworkError(pod).stream())
              .map(
                  error ->
                      "The node could not run the program: %s Create a new job."
                          .formatted(error.message()))
              .findFirst()
              .orElse("The job's pod was lost repeatedly. Check the nodes and create a new job."));
    }
    if (Boolean.TRUE.equals(job.getSpec().getSuspend())) {
      return new Starting(
          InferenceJobReason.QUEUED,
          "Kueue has not admitted the job yet; see kubectl -n %s describe workload. Ask the provider about the queue, or recreate the job without the label kueue.x-k8s.io/queue-name."
              .formatted(job.getMetadata().getNamespace()));
    }
    return pods.stream()
        .filter(pod -> !pod.isMarkedForDeletion() && pod.getStatus() != null)
        .filter(pod -> !"Failed".equals(pod.getStatus().getPhase()))
        .max(Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp()))
        .map(pod -> of(pod, registryHost))
        .orElseGet(() -> podless(job, quotas));
  }

  private static ProgramState podless(Job job, List<ResourceQuota> quotas) {
    var shortage =
        QuotaShortage.of(
                job.getMetadata().getNamespace(),
                quotas,
                List.of(),
                job.getSpec().getTemplate().getSpec())
            .words();
    return shortage.isEmpty()
        ? new Starting(InferenceJobReason.STARTING, "Creating the pod.")
        : new Starting(
            InferenceJobReason.QUOTA_EXCEEDED,
            "The pod exceeds the project's quota: %s. It starts when quota is available. You can also create a smaller job or ask for a higher quota."
                .formatted(shortage));
  }

  private static boolean hasFailed(Job job) {
    return job.getStatus() != null
        && job.getStatus().getConditions().stream()
            .anyMatch(it -> "Failed".equals(it.getType()) && "True".equals(it.getStatus()));
  }

  private static ProgramState of(Pod pod, String registryHost) {
    var program = container(pod, ProgramJob.PROGRAM);
    var state = program.map(ContainerStatus::getState);
    var name = pod.getMetadata().getName();
    var running = state.map(ContainerState::getRunning);
    if (running.isPresent()) {
      return new Running(name, Instant.parse(running.get().getStartedAt()));
    }
    var end = state.map(ContainerState::getTerminated).orElse(null);
    if (end == null || end.getExitCode() != 0) {
      return PodProblem.findNetworkError(pod)
          .map(PodProblem.class::cast)
          .or(() -> program.flatMap(PodProblem::of))
          .or(() -> PodProblem.of(pod, ProgramJob.PROGRAM))
          .map(problem -> of(problem.givenOwnRegistry(registryHost), end != null))
          .orElseGet(() -> new Starting(InferenceJobReason.STARTING, "The pod is starting."));
    }
    var startedAt = Instant.parse(end.getStartedAt());
    boolean isReadable =
        container(pod, ProgramJob.OUTPUT).map(ContainerStatus::getReady).orElse(false);
    return isReadable
        ? new Ended(name, pod.getStatus().getPodIP(), startedAt, Instant.parse(end.getFinishedAt()))
        : new Running(name, startedAt);
  }

  private static Optional<ContainerStatus> container(Pod pod, String name) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(status -> name.equals(status.getName()))
        .findFirst();
  }

  private static ProgramState of(PodProblem problem, boolean hasEnded) {
    return switch (problem) {
      case PodProblem.Unschedulable(var message) ->
          new Starting(
              InferenceJobReason.UNSCHEDULABLE,
              "The pod cannot be scheduled: %s It starts when a node has capacity."
                  .formatted(message));
      case PodProblem.Creating _, PodProblem.NotReady _ ->
          new Starting(InferenceJobReason.STARTING, "Pulling the image.");
      case PodProblem.ImagePullFailed(var message) ->
          new Starting(
              InferenceJobReason.IMAGE_CANNOT_BE_PULLED,
              "The image cannot be pulled: %s Retrying.".formatted(message));
      case PodProblem.Misconfigured(var message) -> cannotStart(message);
      case PodProblem.StartFailed(var message) -> cannotStart(message);
      // The kubelet does not restart a job's container.
      case PodProblem.NodeError(var message) when hasEnded ->
          new Failed(
              InferenceJobReason.RUNNER_FAILED,
              "The node could not run the program: %s Create a new job.".formatted(message));
      case PodProblem.NodeError error ->
          new Starting(InferenceJobReason.STARTING, error.describe());
      case PodProblem.OutOfMemory _ ->
          new Failed(
              InferenceJobReason.PROGRAM_FAILED,
              "The program used more memory than spec.program.resources.memoryLimit and was killed. Create a new job with a higher limit.");
      case PodProblem.Exited exit ->
          new Failed(
              InferenceJobReason.PROGRAM_FAILED,
              "The program ended with exit code %d. %s"
                  .formatted(exit.exitCode(), lastLines(exit.log())));
    };
  }

  private static Starting cannotStart(String message) {
    return new Starting(
        InferenceJobReason.PROGRAM_FAILED,
        "The program cannot be started: %s The image must have a numeric USER other than 0."
            .formatted(message));
  }

  private static String lastLines(String log) {
    return log.isBlank() ? "It wrote nothing to its log." : "Its last lines were:\n" + log.strip();
  }
}
