package network.mandala.tests.e2e;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerReason;

/**
 * Decides whether a resource has failed so that a test need not wait for it any longer. Crashes,
 * image pulls, quotas, funds and fetches are not final, because they can clear while the spec stays
 * the same. A failed build is final, as it is for a push.
 */
final class FinalFailure {
  private static final Set<String> REASONS =
      Stream.<ConditionReason>of(
              AgentReason.BUILD_FAILED,
              AgentReason.BUILD_TIMED_OUT,
              AgentReason.SOURCE_NOT_FOUND,
              AgentReason.SOURCE_INVALID,
              AgentReason.SOURCE_TOO_LARGE,
              AgentReason.SOURCE_FORBIDDEN,
              AgentReason.ENTRY_MISSING,
              AgentReason.DOCKERFILE_MISSING,
              AgentReason.RUNTIME_UNSUPPORTED,
              AgentReason.RELEASE_COMMAND_FAILED,
              AgentReason.RELEASE_NOT_FOUND,
              AgentReason.INVALID_SPEC,
              RunnerReason.MODEL_HASH_MISMATCH,
              RunnerReason.MODEL_INVALID,
              RunnerReason.MODEL_TOO_LARGE,
              RunnerReason.BACKEND_UNSUPPORTED)
          .map(ConditionReason::word)
          .collect(Collectors.toUnmodifiableSet());

  private FinalFailure() {}

  /** Returns the failure's reason and message. The resource is null while it does not exist. */
  static Optional<String> find(HasMetadata resource, Set<String> awaitedReasons) {
    return switch (resource) {
      case Agent agent when agent.getStatus() != null ->
          ofReady(agent, agent.getStatus().conditions(), awaitedReasons);
      case Runner runner when runner.getStatus() != null ->
          ofReady(runner, runner.getStatus().conditions(), awaitedReasons);
      case InferenceJob job when job.getStatus() != null && hasFailed(job.getStatus().phase()) ->
          ready(job.getStatus().conditions(), awaitedReasons).map(FinalFailure::describe);
      case null, default -> Optional.empty();
    };
  }

  private static Optional<String> ofReady(
      HasMetadata resource, List<Condition> conditions, Set<String> awaitedReasons) {
    return ready(conditions, awaitedReasons)
        .filter(ready -> "False".equals(ready.getStatus()) && REASONS.contains(ready.getReason()))
        .filter(
            ready -> resource.getMetadata().getGeneration().equals(ready.getObservedGeneration()))
        .map(FinalFailure::describe);
  }

  private static Optional<Condition> ready(List<Condition> conditions, Set<String> awaitedReasons) {
    return StatusConditions.find(conditions, "Ready")
        .filter(ready -> !awaitedReasons.contains(ready.getReason()));
  }

  private static boolean hasFailed(JobPhase phase) {
    return phase == JobPhase.FAILED || phase == JobPhase.TIMED_OUT || phase == JobPhase.CANCELLED;
  }

  private static String describe(Condition condition) {
    return condition.getReason() + ": " + condition.getMessage();
  }
}
