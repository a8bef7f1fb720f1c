package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.runner.RunnerReason;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Deployments;
import network.mandala.operator.reconcile.PodProblem;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.WorkloadKind;

/** Explains why the pods of the desired release do not serve. Pure. */
final class RunnerDiagnosis {

  /** The reasons that a runner may put in its termination message. */
  private static final Set<RunnerReason> TERMINATION_REASONS =
      Set.of(
          RunnerReason.MODEL_NOT_FOUND,
          RunnerReason.MODEL_INVALID,
          RunnerReason.MODEL_HASH_MISMATCH,
          RunnerReason.MODEL_TOO_LARGE,
          RunnerReason.BACKEND_UNSUPPORTED,
          RunnerReason.GPU_NOT_FOUND);

  private static final String VLLM_FINDS_NO_GPU = "Failed to infer device type";

  /** These are the words of NVIDIA's container runtime, of PyTorch and of CUDA. */
  private static final Pattern OLD_DRIVER =
      Pattern.compile(
          "unsatisfied condition: cuda>=|NVIDIA driver on your system is too old|CUDA driver version is insufficient");

  private final Observed observed;

  private RunnerDiagnosis(Observed observed) {
    this.observed = observed;
  }

  static Problem of(Observed observed, String release) {
    var diagnosis = new RunnerDiagnosis(observed);
    return observed.pods().stream()
        .filter(pod -> release.equals(pod.getMetadata().getLabels().get(LabelKeys.RELEASE)))
        .flatMap(pod -> problemOf(pod).stream())
        .map(diagnosis::explain)
        .min(Comparator.comparingInt(RunnerDiagnosis::rank))
        .or(
            () ->
                observed.isObserved(release)
                    ? Deployments.replicaFailure(
                            observed.deployment(),
                            WorkloadKind.RUNNER,
                            "spec.resources or spec.scaling")
                        .or(diagnosis::late)
                    : Optional.empty())
        .orElseGet(
            () ->
                new Problem(
                    RunnerReason.LOADING,
                    "%d of %d pods have loaded the model."
                        .formatted(
                            observed.readyOf(release),
                            Replicas.of(observed.spec().scaling()).min())));
  }

  private static Optional<PodProblem> problemOf(Pod pod) {
    if (!PodProblem.isActive(pod)) {
      return Optional.empty();
    }
    // An init container is ready once it has succeeded.
    return pod.getStatus().getInitContainerStatuses().stream()
        .filter(status -> !Boolean.TRUE.equals(status.getReady()))
        .findFirst()
        .flatMap(PodProblem::of)
        .or(() -> PodProblem.of(pod, RunnerContainer.NAME));
  }

  private static int rank(Problem problem) {
    return switch (problem.reason()) {
      case RunnerReason.DOWNLOADING, RunnerReason.LOADING -> 2;
      case RunnerReason.UNSCHEDULABLE, RunnerReason.NODE_ERROR -> 1;
      default -> 0;
    };
  }

  private Problem explain(PodProblem problem) {
    var resources = observed.spec().resources();
    return switch (problem.givenOwnRegistry(observed.settings().registryHost())) {
      case PodProblem.Unschedulable(var message) ->
          missingClaim(message)
              .orElseGet(
                  () ->
                      new Problem(
                          RunnerReason.UNSCHEDULABLE, GpuShortage.explain(observed, message)));
      case PodProblem.Creating _ ->
          new Problem(
              RunnerReason.DOWNLOADING,
              "The node is pulling the image with the model. Later pods on that node start faster.");
      case PodProblem.NotReady _ ->
          new Problem(RunnerReason.LOADING, "The pod is loading the model.");
      case PodProblem.ImagePullFailed(var message) ->
          new Problem(
              RunnerReason.IMAGE_CANNOT_BE_PULLED,
              "The image cannot be pulled: %s Retrying.".formatted(message));
      case PodProblem.Misconfigured(var message) -> cannotStart(message);
      case PodProblem.StartFailed(var message) when OLD_DRIVER.matcher(message).find() ->
          oldDriver();
      case PodProblem.StartFailed(var message) -> cannotStart(message);
      case PodProblem.NodeError error -> new Problem(RunnerReason.NODE_ERROR, error.describe());
      case PodProblem.OutOfMemory _ ->
          new Problem(
              RunnerReason.OUT_OF_MEMORY,
              "The program was killed because it used more than %s of memory. Raise spec.resources.memory, lower spec.model.contextWindow or spec.limits.maxConcurrent, or use a smaller model."
                  .formatted(
                      resources.memoryLimit() == null
                          ? resources.memory()
                          : resources.memoryLimit()));
      case PodProblem.Exited exit when OLD_DRIVER.matcher(exit.log()).find() -> oldDriver();
      case PodProblem.Exited exit -> exited(exit);
    };
  }

  /**
   * @param scheduler the scheduler's message
   */
  private Optional<Problem> missingClaim(String scheduler) {
    return ModelVolume.of(observed.spec().model())
        .filter(
            model ->
                scheduler.contains(
                    "persistentvolumeclaim \"%s\" not found".formatted(model.claim())))
        .map(
            model ->
                new Problem(
                    RunnerReason.MODEL_NOT_FOUND,
                    "spec.model.source: namespace %s has no PersistentVolumeClaim %s. Create it, or correct the name."
                        .formatted(observed.namespace(), model.claim())));
  }

  private static Problem cannotStart(String message) {
    return new Problem(
        RunnerReason.CRASH_LOOPING,
        "The program cannot be started: %s The image must have a numeric USER other than 0."
            .formatted(message));
  }

  private static Problem oldDriver() {
    return new Problem(
        RunnerReason.GPU_NOT_FOUND,
        "The node's NVIDIA driver is too old for the image's CUDA. Ask the provider to update it: CUDA 13 needs 580 or later. Or set spec.image to one with an earlier CUDA.");
  }

  private static Problem exited(PodProblem.Exited exit) {
    if (exit.log().contains(VLLM_FINDS_NO_GPU)) {
      return new Problem(
          RunnerReason.GPU_NOT_FOUND,
          "vLLM finds no GPU. Ask the provider to check the node's driver and gpu.runtimeClassName.");
    }
    var words = exit.log().strip().split(" ", 2);
    var reason =
        ConditionReason.parse(RunnerReason.class, words[0]).filter(TERMINATION_REASONS::contains);
    if (reason.isPresent()) {
      return new Problem(
          reason.get(), words.length == 1 ? reason.get().cause() : Conditions.sentence(words[1]));
    }
    return new Problem(
        RunnerReason.CRASH_LOOPING,
        exit.failedStartupProbe()
            ? "The program did not answer GET /health on port 8080 with 200 in time, and was restarted %d times. Raise spec.resources.cpu, or use a smaller model."
                .formatted(exit.restarts())
            : exit.describe());
  }

  private Optional<Problem> late() {
    return Deployments.findCondition(observed.deployment(), "Progressing", Conditions.FALSE)
        .map(
            condition ->
                new Problem(
                    RunnerReason.ROLLOUT_TIMED_OUT,
                    "New pods did not become ready in time. Ask the provider to check them: kubectl describe pod -n %s -l %s=%s"
                        .formatted(observed.namespace(), LabelKeys.RUNNER, observed.name())));
  }
}
