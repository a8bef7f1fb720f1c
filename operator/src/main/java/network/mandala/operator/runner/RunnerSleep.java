package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.condition.Actor;
import network.mandala.crds.runner.RunnerActivity;
import network.mandala.crds.runner.SleepPhase;
import network.mandala.crds.runner.SleepStatus;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Deployments;

/**
 * Decides when a runner sleeps and wakes, from its status and its Lease. It keeps no other state,
 * so restarts of the operator do not matter. Pure.
 *
 * <p>A runner needs no activator, because the gateway and the job scheduler have queues. It needs
 * no mark before it sleeps either, because a terminating pod still finishes its calls.
 */
final class RunnerSleep {
  private RunnerSleep() {}

  /**
   * Empty if it may not sleep. While a new release is held up, the earlier one sleeps and wakes.
   */
  static Optional<SleepStatus> decide(Observed observed, RunnerPlan plan, Instant now) {
    var pods = plan instanceof RunnerPlan.Run run ? run.pods() : observed.deployment();
    if (RunnerActivity.idleTimeout(observed.spec()).isEmpty()
        || plan instanceof RunnerPlan.Stop
        || pods == null) {
      return Optional.empty();
    }
    var release = RunnerDeployment.releaseOf(pods);
    var before = observed.status().sleep();
    var lastUse = observed.lastUse().map(Instant::toString).orElse(null);
    boolean isKnown = before != null && release.equals(before.release());
    // Any new report wakes it, whatever the clock of its sender says.
    if (isKnown
        && before.phase() == SleepPhase.ASLEEP
        && Objects.equals(lastUse, before.lastUsedAt())) {
      return Optional.of(before);
    }
    var phase = wantedPhase(observed, release, now);
    boolean fails =
        phase == SleepPhase.STARTING
            && RunnerDiagnosis.of(observed, release).reason().actor() == Actor.TENANT;
    boolean loaded = phase == SleepPhase.AWAKE || (isKnown && before.loaded() && !fails);
    if (!isKnown || phase != before.phase()) {
      return Optional.of(new SleepStatus(phase, now.toString(), release, loaded, null));
    }
    boolean fallsAsleep =
        sleepsAt(observed, before)
            .filter(
                due ->
                    !now.isBefore(due)
                        || observed
                            .turns()
                            .mustYield(observed.runner(), observed.fetching().quotas(), now))
            .isPresent();
    return Optional.of(
        fallsAsleep
            ? new SleepStatus(
                SleepPhase.ASLEEP,
                now.toString(),
                release,
                loaded && phase != SleepPhase.STARTING,
                lastUse)
            : new SleepStatus(phase, before.since(), release, loaded, null));
  }

  /** How far a runner that is wanted has got. */
  private static SleepPhase wantedPhase(Observed observed, String release, Instant now) {
    var before = observed.status().sleep();
    var quotas = observed.fetching().quotas();
    if (isAboutToStart(observed) && observed.turns().mustQueue(observed.runner(), quotas, now)) {
      return SleepPhase.QUEUED;
    }
    // For a moment after each change of the replica count, the pods' release is not known.
    boolean staysAwake =
        before != null
            && before.phase() == SleepPhase.AWAKE
            && release.equals(before.release())
            && observed.ready() > 0;
    if (staysAwake || observed.servesOnly(release)) {
      return SleepPhase.AWAKE;
    }
    return GpuShortage.keepsAllPodsWaiting(observed) ? SleepPhase.PENDING : SleepPhase.STARTING;
  }

  /** Also if its pod was refused, since a ReplicaSet retries ever more slowly. */
  private static boolean isAboutToStart(Observed observed) {
    var before = observed.status().sleep();
    if (before != null && !before.phase().wantsPods()) {
      return true;
    }
    return observed.pods().stream().allMatch(pod -> pod.isMarkedForDeletion())
        && (observed.deployment() == null
            || Deployments.findCondition(observed.deployment(), "ReplicaFailure", Conditions.TRUE)
                .isPresent());
  }

  /**
   * When it sleeps unless it is used. Empty while it sleeps, while it has no Lease that could wake
   * it, while an untried release waits for a GPU, and while pods of an earlier release serve, which
   * would not come back.
   */
  static Optional<Instant> sleepsAt(Observed observed, SleepStatus sleep) {
    if (sleep.phase() == SleepPhase.ASLEEP
        || (!sleep.loaded() && sleep.phase().waitsForGpu())
        || observed.activity() == null
        || observed.deployment() == null
        || (sleep.phase() != SleepPhase.AWAKE && observed.ready() > 0)) {
      return Optional.empty();
    }
    var idle = RunnerActivity.idleTimeout(observed.spec()).orElseThrow();
    var since = Instant.parse(sleep.since());
    // Its use may have gone on until just before the next report.
    var lastUse =
        observed
            .lastUse()
            .map(reported -> reported.plus(RunnerActivity.reportInterval(idle)))
            .filter(since::isBefore)
            .orElse(since);
    boolean mustLoad = sleep.phase() == SleepPhase.STARTING;
    return Optional.of(lastUse.plus(mustLoad ? atLeastStartup(idle, observed.deployment()) : idle));
  }

  private static Duration atLeastStartup(Duration idle, Deployment deployment) {
    var startup = Duration.ofSeconds(deployment.getSpec().getProgressDeadlineSeconds());
    return startup.compareTo(idle) > 0 ? startup : idle;
  }
}
