package network.mandala.operator.agent.decide.build;

import static network.mandala.operator.reconcile.Conditions.met;
import static network.mandala.operator.reconcile.Conditions.unmet;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.BuildStatus;
import network.mandala.operator.agent.decide.diagnosis.LostNodeDiagnosis;
import network.mandala.operator.agent.decide.observed.ObservedBuilds;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.build.ExceededLimits;
import network.mandala.operator.reconcile.Problem;

/**
 * Computes the condition Built, and {@code status.build}, which outlives the Job so that nothing is
 * built twice.
 */
public final class BuildStatuses {

  private BuildStatuses() {}

  /** Null when nothing was built. */
  public static BuildStatus of(ObservedBuilds observed, BuildStep step, Instant now) {
    var before = observed.status().build();
    var time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    return switch (step) {
      case BuildStep.None _, BuildStep.Unprepared _, BuildStep.Unresolved _, BuildStep.Refused _ ->
          before != null && before.image() != null ? before : null;
      case BuildStep.Done done -> {
        var image = done.target().content().image();
        var site = site(observed, done.target());
        if (before == null || !done.target().buildKey().equals(before.key())) {
          // The image of an earlier build, whose times are unknown.
          yield new BuildStatus(done.target().buildKey(), null, null, null, image, site);
        }
        yield new BuildStatus(
            before.key(),
            before.job(),
            before.startedAt(),
            before.finishedAt() == null ? time : before.finishedAt(),
            image,
            site);
      }
      case BuildStep.Underway underway -> {
        var recorded = Builds.recorded(observed, underway.input());
        yield started(
            underway.input(),
            recorded == null || recorded.finishedAt() != null ? time : recorded.startedAt(),
            limits(observed, underway.input()));
      }
      case BuildStep.Releasing releasing -> of(observed, releasing.built(), now);
      case BuildStep.Again again -> started(again.input(), time, limits(observed, again.input()));
      case BuildStep.Stopped stopped -> {
        var recorded = Builds.recorded(observed, stopped.input());
        yield new BuildStatus(
            stopped.input().key(),
            stopped.input().jobName(),
            recorded == null ? null : recorded.startedAt(),
            recorded == null || recorded.finishedAt() == null ? time : recorded.finishedAt(),
            null,
            null,
            recorded == null ? null : recorded.limits());
      }
    };
  }

  private static BuildStatus started(BuildInput input, String time, Map<String, Long> limits) {
    return new BuildStatus(input.key(), input.jobName(), time, null, null, null, limits);
  }

  /** A Job keeps the limits that it was created with. */
  private static Map<String, Long> limits(ObservedBuilds observed, BuildInput input) {
    var recorded = Builds.recorded(observed, input);
    return recorded != null
            && Builds.job(observed, input).filter(job -> !job.isMarkedForDeletion()).isPresent()
        ? recorded.limits()
        : ExceededLimits.values(observed.settings().build());
  }

  /** Null if the build had no frontend directory. */
  private static String site(ObservedBuilds observed, Target target) {
    var frontend = observed.spec().frontend();
    return frontend == null || frontend.directory() == null
        ? null
        : target.content().frontendImage();
  }

  /** The condition Built. */
  public static Condition condition(ObservedBuilds observed, BuildStep step) {
    return switch (step) {
      case BuildStep.None none ->
          met(AgentCondition.BUILT, AgentReason.IMAGE_GIVEN, "No build is needed.");
      case BuildStep.Done done ->
          met(
              AgentCondition.BUILT,
              AgentReason.BUILT,
              "Built from %s.".formatted(done.target().source()));
      case BuildStep.Unprepared unprepared -> unmet(AgentCondition.BUILT, unprepared.why());
      case BuildStep.Underway underway ->
          unmet(
              AgentCondition.BUILT,
              LostNodeDiagnosis.ofBuild(observed, underway.input()).orElse(underway.progress()));
      case BuildStep.Again again ->
          unmet(
              AgentCondition.BUILT,
              new Problem(AgentReason.BUILDING, "Building: retrying the build."));
      case BuildStep.Releasing releasing -> condition(observed, releasing.built());
      case BuildStep.Stopped stopped -> unmet(AgentCondition.BUILT, stopped.why());
      case BuildStep.Unresolved unresolved -> unmet(AgentCondition.BUILT, unresolved.why());
      case BuildStep.Refused refused -> unmet(AgentCondition.BUILT, refused.why());
    };
  }
}
