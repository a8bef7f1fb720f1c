package network.mandala.operator.agent.decide.plan;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.diagnosis.AgentDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.LateStart;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.FrontendImage;
import network.mandala.operator.agent.decide.release.ImageResolution;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Rollout;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.release.TerminatingPods;
import network.mandala.operator.agent.decide.workload.ReadinessTimeouts;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Deployments;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.PodProblem;

/** Moves a release through its states in {@code status.releases}. */
final class ReleaseProgress {

  /** Causes of a stalled rollout that do not fail the release, because they can clear. */
  private static final Set<ConditionReason> EXTERNAL_CAUSES =
      Set.of(
          AgentReason.QUOTA_EXCEEDED,
          AgentReason.UNSCHEDULABLE,
          AgentReason.NODE_ERROR,
          AgentReason.EGRESS_UNAVAILABLE,
          AgentReason.STORAGE_UNAVAILABLE,
          AgentReason.CONFIGURATION_MISSING,
          AgentReason.CLUSTER_REFUSED);

  /** It equals no attempt, so such a release starts again whenever it is wanted. */
  private static final String GIVEN_UP = "given-up";

  private ReleaseProgress() {}

  /**
   * Updates the target's state, and records the image digests that nodes have pulled.
   *
   * @param isWanted whether the spec asks for this release
   */
  static List<Release> advance(Observed observed, Target target, boolean isWanted, Instant now) {
    var releases =
        Releases.withoutOtherRollouts(inNextState(observed, target, isWanted, now), target.id());
    var known = withPulledImages(observed, target, releases);
    // A pod's status can arrive after its Deployment's, when the spec already asks for more.
    return Releases.active(observed.status().releases())
        .filter(serving -> !serving.id().equals(target.id()))
        .flatMap(serving -> RecordedReleases.find(observed, serving.id()))
        .map(serving -> withPulledImages(observed, serving, known))
        .orElse(known);
  }

  private static List<Release> withPulledImages(
      Observed observed, Target target, List<Release> releases) {
    var known =
        ImageResolution.pulled(observed, target)
            .map(image -> Releases.withImage(releases, target.id(), image))
            .orElse(releases);
    return FrontendImage.pulled(observed, target.content())
        .map(image -> Releases.withFrontendImage(known, target.id(), image))
        .orElse(known);
  }

  private static List<Release> inNextState(
      Observed observed, Target target, boolean isWanted, Instant now) {
    var releases = withFailuresOfOthers(observed, target, now);
    var before = Releases.find(releases, target.id()).map(Release::state).orElse(null);
    var rollout = Rollout.of(observed, target);
    boolean complete =
        rollout == Rollout.COMPLETE && TerminatingPods.routedFor(observed, target, now).isEmpty();
    return switch (before) {
      case null -> record(observed, releases, target, now);
      case SUPERSEDED -> startAgain(observed, releases, target, now);
      case ROLLING_OUT -> {
        if (complete) {
          yield Releases.withState(releases, target.id(), ReleaseState.ACTIVE);
        }
        yield (rollout == Rollout.TIMED_OUT
                    || (rollout == Rollout.UNDERWAY && isOverdue(observed, target, now)))
                && !waitsForOldPods(observed)
                && !getsMoreTime(observed, target, now)
                && isAtFault(observed, target, now)
            ? Releases.withFailure(releases, target.id(), attempt(observed))
            : releases;
      }
      case FAILED -> {
        if (complete) {
          yield Releases.withState(releases, target.id(), ReleaseState.ACTIVE);
        }
        yield isWanted && isAskedAgain(observed, target)
            ? startAgain(observed, releases, target, now)
            : releases;
      }
      // The change that followed it was undone before it served. What an earlier operator has
      // recorded stays as it is.
      case ACTIVE ->
          isWanted
                  && observed.spec().release() == null
                  && !releases.getFirst().id().equals(target.id())
                  && releases.getFirst().change() != null
              ? Releases.withState(
                  record(observed, releases, target, now), target.id(), ReleaseState.ACTIVE)
              : releases;
    };
  }

  /** A rollback runs a release as it was, in its place and with its number. */
  private static List<Release> startAgain(
      Observed observed, List<Release> releases, Target target, Instant now) {
    return observed.spec().release() == null
        ? record(observed, releases, target, now)
        : Releases.withState(releases, target.id(), ReleaseState.ROLLING_OUT);
  }

  private static List<Release> record(
      Observed observed, List<Release> releases, Target target, Instant now) {
    var made = ReleaseAuthorship.of(observed, target);
    return Releases.record(releases, target, now, made.author(), made.change());
  }

  /** People replace a crashing release long before its deadline. It has failed all the same. */
  private static List<Release> withFailuresOfOthers(Observed observed, Target target, Instant now) {
    var releases = Releases.numbered(observed.status().releases());
    return releases.stream()
        .filter(
            release ->
                release.state() == ReleaseState.ROLLING_OUT
                    && release.neverServed() != null
                    && !release.id().equals(target.id()))
        .flatMap(release -> RecordedReleases.find(observed, release.id()).stream())
        .filter(
            other ->
                AgentDiagnosis.of(observed, other, now).isPresent()
                    && isAtFault(observed, other, now))
        .findFirst()
        .map(other -> Releases.withFailure(releases, other.id(), GIVEN_UP))
        .orElse(releases);
  }

  /** By a restart, by a rollback to it, or by coming back to it after another release. */
  private static boolean isAskedAgain(Observed observed, Target target) {
    var releases = observed.status().releases();
    var failed = Releases.find(releases, target.id()).orElseThrow();
    if (failed.failedAttempt() == null) {
      // It failed under an earlier release of the operator.
      return observed.specChanged();
    }
    return !failed.failedAttempt().equals(attempt(observed))
        || (observed.spec().release() == null && !releases.getFirst().equals(failed));
  }

  private static String attempt(Observed observed) {
    return Hashes.hex(observed.spec().restartedAt() + "/" + observed.spec().release(), 8);
  }

  /** Until they have ended, the Deployment still reports the timeout of the release before. */
  private static boolean waitsForOldPods(Observed observed) {
    var deployment = observed.deployment();
    return deployment != null
        && deployment.getStatus() != null
        && "Recreate".equals(deployment.getSpec().getStrategy().getType())
        && LiveDeployment.orZero(deployment.getStatus().getUpdatedReplicas()) == 0
        && observed.podsOf(Labels.COMPONENT_AGENT).stream()
            .anyMatch(pod -> pod.isMarkedForDeletion() || PodProblem.isActive(pod));
  }

  /** Kubernetes has no deadline for a template that was once complete, as it is without pods. */
  private static boolean isOverdue(Observed observed, Target target, Instant now) {
    var deployment = observed.deployment();
    if (deployment == null
        || LiveDeployment.condition(deployment, "Progressing")
            .filter(progress -> "NewReplicaSetAvailable".equals(progress.getReason()))
            .isEmpty()) {
      return false;
    }
    // Also by its own pods: while they replace others, the conditions still describe those.
    var limit =
        now.minus(
            ReadinessTimeouts.rollout(target.content(), observed.settings().rolloutTimeout()));
    var pods =
        observed.podsOf(Labels.COMPONENT_AGENT).stream().filter(PodProblem::isActive).toList();
    return Deployments.findCondition(deployment, "Available", Conditions.FALSE)
            .filter(since -> Instant.parse(since.getLastTransitionTime()).isBefore(limit))
            .isPresent()
        && !pods.isEmpty()
        && pods.stream()
            .allMatch(
                pod ->
                    target.podsId().equals(Labels.label(pod, LabelKeys.RELEASE))
                        && Objects.equals(
                            observed.spec().restartedAt(), LiveDeployment.restartOf(pod))
                        && Instant.parse(pod.getMetadata().getCreationTimestamp()).isBefore(limit));
  }

  private static boolean getsMoreTime(Observed observed, Target target, Instant now) {
    return LateStart.isStarting(observed, target, now)
        || (LateStart.isAwaited(observed, target, now)
            && AgentDiagnosis.of(observed, target, now).isEmpty());
  }

  private static boolean isAtFault(Observed observed, Target target, Instant now) {
    return AgentDatabases.areReadyFor(observed.databases(), target.content())
        && AgentDiagnosis.of(observed, target, now)
            .filter(problem -> EXTERNAL_CAUSES.contains(problem.reason()))
            .isEmpty();
  }
}
