package network.mandala.operator.agent.decide.build;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.BuildStatus;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.operator.agent.decide.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.decide.observed.ObservedBuilds;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.build.BuildState;
import network.mandala.operator.build.ExceededLimits;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Problem;

/** Decides about one build from its Job, its pods and the agent's status. */
public final class Builds {

  /** The delay before a transient failure is retried. */
  public static final Duration RETRY = Duration.ofMinutes(5);

  /** The reasons that are retried although only the status is left of the build. */
  private static final Set<AgentReason> TRANSIENT =
      Set.of(
          AgentReason.REGISTRY_UNAVAILABLE,
          AgentReason.NODE_ERROR,
          AgentReason.RUNTIME_UNSUPPORTED);

  private Builds() {}

  /**
   * @param release makes the release of the images that a build has pushed
   */
  public static BuildStep step(
      ObservedBuilds observed,
      BuildInput input,
      Function<BuildState.Succeeded, Target> release,
      Instant now) {
    if (!isPrepared(observed, input)) {
      return new BuildStep.Unprepared(
          input,
          new Problem(
              AgentReason.BUILD_QUEUED,
              "The build is waiting for namespace %s to be created. If this persists, check the Project's conditions."
                  .formatted(input.namespace())));
    }
    var job = job(observed, input);
    var recorded = recorded(observed, input);
    if (recorded != null
        && recorded.finishedAt() != null
        && job.filter(live -> isReadable(live, observed)).isEmpty()) {
      return afterRecordedFailure(observed, input, now);
    }
    return switch (BuildState.of(job.orElse(null), observed.pods())) {
      case BuildState.Succeeded success -> new BuildStep.Done(release.apply(success));
      case BuildState.Failed failure ->
          (failure.retryable() && isTimeToRetry(observed, input, now))
                  || isLimitRaised(observed, input, failure.reason(), failure.message())
              ? new BuildStep.Again(input)
              : new BuildStep.Stopped(input, new Problem(failure.reason(), failure.message()));
      case BuildState.Running running ->
          new BuildStep.Underway(
              input, new Problem(AgentReason.BUILDING, "Building: " + running.step() + "."));
      case BuildState.Waiting waiting ->
          new BuildStep.Underway(
              input,
              waiting.why().isEmpty()
                  ? QuotaDiagnosis.ofBuild(observed, input)
                  : new Problem(waiting.reason(), waiting.why()));
      case BuildState.Absent absent ->
          new BuildStep.Underway(
              input, new Problem(AgentReason.BUILDING, "Building: the build is being started."));
    };
  }

  /** Only its pods say why a finished Job has failed, and the one that is gone may be the last. */
  private static boolean isReadable(Job job, ObservedBuilds observed) {
    long pods = observed.pods().stream().filter(pod -> Jobs.belongsTo(pod, job)).count();
    return !job.isMarkedForDeletion()
        && (!Jobs.isFinished(job)
            || pods >= Objects.requireNonNullElse(job.getStatus().getFailed(), 1));
  }

  public static Optional<Job> job(ObservedBuilds observed, BuildInput input) {
    return observed.jobs().stream()
        .filter(job -> job.getMetadata().getName().equals(input.jobName()))
        .filter(job -> input.namespace().equals(job.getMetadata().getNamespace()))
        .findFirst();
  }

  public static boolean hasStarted(ObservedBuilds observed, BuildInput input) {
    return job(observed, input).isPresent();
  }

  /** A build namespace gets its quota last, after its network policies. */
  private static boolean isPrepared(ObservedBuilds observed, BuildInput input) {
    return input.namespace().equals(observed.namespace())
        || observed.quota().quotas().stream()
            .anyMatch(quota -> input.namespace().equals(quota.getMetadata().getNamespace()));
  }

  /** The build recorded in the status; null if it had another input. */
  public static BuildStatus recorded(ObservedBuilds observed, BuildInput input) {
    var build = observed.status().build();
    return build != null && input.key().equals(build.key()) ? build : null;
  }

  private static BuildStep afterRecordedFailure(
      ObservedBuilds observed, BuildInput input, Instant now) {
    var built =
        StatusConditions.find(observed.status().conditions(), AgentCondition.BUILT.word())
            .filter(condition -> Conditions.FALSE.equals(condition.getStatus()));
    var reason =
        built
            .flatMap(condition -> ConditionReason.parse(AgentReason.class, condition.getReason()))
            .orElse(AgentReason.BUILD_FAILED);
    var message =
        built.map(condition -> condition.getMessage()).orElse("The build of this source failed.");
    if ((TRANSIENT.contains(reason) && isTimeToRetry(observed, input, now))
        || isLimitRaised(observed, input, reason, message)) {
      return new BuildStep.Again(input);
    }
    return new BuildStep.Stopped(input, new Problem(reason, message));
  }

  private static boolean isLimitRaised(
      ObservedBuilds observed, BuildInput input, AgentReason reason, String message) {
    var recorded = recorded(observed, input);
    return recorded != null
        && ExceededLimits.isRaised(reason, message, recorded.limits(), observed.settings().build());
  }

  /** It counts from the build's end, so that another pass does not put the retry off. */
  public static Duration untilRetry(ObservedBuilds observed, Instant now) {
    return Optional.ofNullable(observed.status().build())
        .map(build -> build.finishedAt())
        .map(end -> Duration.between(now, Instant.parse(end).plus(RETRY)))
        .filter(Duration::isPositive)
        .orElse(RETRY);
  }

  private static boolean isTimeToRetry(ObservedBuilds observed, BuildInput input, Instant now) {
    var recorded = recorded(observed, input);
    return recorded != null
        && recorded.finishedAt() != null
        && !now.isBefore(Instant.parse(recorded.finishedAt()).plus(RETRY));
  }
}
