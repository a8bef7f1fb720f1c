package network.mandala.operator.agent.decide.plan;

import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Rollout;
import network.mandala.operator.agent.decide.workload.ReadinessTimeouts;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Deployments;
import network.mandala.operator.reconcile.Labels;

/**
 * Decides when an agent sleeps, from the time of its last request. It keeps no other state, so
 * restarts of the operator do not matter.
 *
 * <p>The operator marks the Lease and reads it again before it stops pods. So a request either
 * keeps the pods alive, or sees the mark and waits. The clocks of the operator and the activator
 * must agree to within the idle time.
 */
public final class AgentSleep {

  private AgentSleep() {}

  public static boolean isAsleep(ObservedTraffic observed, AgentPlan.Run run, Instant now) {
    return sleepsAt(observed, run).filter(begin -> !now.isBefore(begin)).isPresent();
  }

  /** True from before the scale-down until the Deployment has observed the scale-up. */
  public static boolean holdsRequests(ObservedTraffic observed, AgentPlan.Run run, Instant now) {
    if (isAsleep(observed, run, now)) {
      return true;
    }
    var deployment = observed.deployment();
    return observed.activity() != null
        && observed.activity().getMetadata().getAnnotations().containsKey(ObjectAnnotations.ASLEEP)
        && deployment != null
        && deployment.getStatus() != null
        && (LiveDeployment.orZero(deployment.getSpec().getReplicas()) == 0
            || !Objects.equals(
                deployment.getStatus().getObservedGeneration(),
                deployment.getMetadata().getGeneration()));
  }

  /** Whether it is scaling up from zero and has no ready pod yet. */
  public static boolean isWaking(ObservedTraffic observed, AgentPlan.Run run, Instant now) {
    return sleepsAt(observed, run).filter(now::isBefore).isPresent() && !hasReadyPods(observed);
  }

  /**
   * When it sleeps unless a request arrives; in the past if it is asleep. Empty if it may not
   * sleep, which includes a release that is not active yet.
   */
  public static Optional<Instant> sleepsAt(ObservedTraffic observed, AgentPlan.Run run) {
    if (!AgentReplicas.maySleep(observed)
        || !run.target().content().hasPort()
        || !recordsRequests(observed.activity())
        || observed.deployment() == null
        || Rollout.of(observed.deployment(), run.target().id()) == Rollout.NOT_APPLIED
        || Releases.find(run.releases(), run.target().id())
            .filter(release -> release.state() == ReleaseState.ACTIVE)
            .isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(lastUse(observed).plus(idleTimeout(observed, run)));
  }

  /**
   * False for null, and for the Lease of a failing agent, whose requests go directly to its pods.
   */
  public static boolean recordsRequests(Lease lease) {
    return lease != null && Labels.annotation(lease, ObjectAnnotations.DOWN).isEmpty();
  }

  private static Instant lastUse(ObservedTraffic observed) {
    var lease = observed.activity();
    var lastRequest =
        Stream.of(lease.getSpec().getRenewTime(), lease.getSpec().getAcquireTime())
            .filter(Objects::nonNull)
            .map(ZonedDateTime::toInstant)
            .max(Instant::compareTo)
            .orElseGet(() -> Instant.parse(lease.getMetadata().getCreationTimestamp()));
    if (LiveDeployment.orZero(observed.deployment().getSpec().getReplicas()) == 0) {
      // A Deployment with zero replicas is Available, but that is not activity.
      return lastRequest;
    }
    // Pods that just became ready get a full idle period.
    return Deployments.findCondition(observed.deployment(), "Available", Conditions.TRUE)
        .map(DeploymentCondition::getLastTransitionTime)
        .map(Instant::parse)
        .filter(lastRequest::isBefore)
        .orElse(lastRequest);
  }

  /** A starting pod gets at least its startup timeout. */
  private static Duration idleTimeout(ObservedTraffic observed, AgentPlan.Run run) {
    var idle = Duration.ofSeconds(observed.spec().scaling().sleep().afterIdleSeconds());
    var replicas = observed.deployment().getSpec().getReplicas();
    if (hasReadyPods(observed) || (replicas != null && replicas == 0)) {
      return idle;
    }
    var start =
        ReadinessTimeouts.startup(run.target().content(), observed.settings().rolloutTimeout());
    return start.compareTo(idle) > 0 ? start : idle;
  }

  private static boolean hasReadyPods(ObservedTraffic observed) {
    var status = observed.deployment().getStatus();
    return status != null && LiveDeployment.orZero(status.getReadyReplicas()) > 0;
  }
}
