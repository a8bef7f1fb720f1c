package network.mandala.operator.agent.decide.traffic;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.AgentReplicas;
import network.mandala.operator.agent.decide.plan.AgentSleep;
import network.mandala.operator.agent.decide.workload.ActivatorObjects;
import network.mandala.operator.agent.decide.workload.AgentService;
import network.mandala.operator.reconcile.Labels;

/**
 * The Services, Lease and routes of an agent, in an order in which no request passes unchecked.
 *
 * <p>An agent leaves the access proxy in steps, so that no request is lost. Its Service gets the
 * pods back; some seconds later it loses the activator; then the routes lead to it.
 */
public final class AgentTraffic {

  /** For Kubernetes to give a Service its pods, and for every node to learn of them. */
  static final Duration OVERLAP = Duration.ofSeconds(5);

  private static final Duration NEXT_STEP = Duration.ofSeconds(2);

  private AgentTraffic() {}

  /** Empty for a release without a port. */
  public static List<HasMetadata> desired(
      ObservedTraffic observed, AgentPlan.Run run, Instant now) {
    if (!run.target().content().hasPort()) {
      return List.of();
    }
    var ports = run.target().content().ports();
    var objects = fromOutside(observed, AgentSleep.holdsRequests(observed, run, now));
    if (AgentReplicas.maySleep(observed)
        && observed.activity() != null
        && !AgentSleep.recordsRequests(observed.activity())) {
      // The Lease has missed the requests so far, so the idle period begins now.
      ((Lease) objects.getFirst()).getSpec().setAcquireTime(now.atZone(ZoneOffset.UTC));
    }
    var ended = overlapStart(observed, now);
    ended.ifPresent(
        time ->
            objects
                .getFirst()
                .getMetadata()
                .getAnnotations()
                .put(ObjectAnnotations.ACCESS_ENDED, time.toString()));
    if (!observed.isFork() && (AgentAccess.usesProxy(observed) || ended.isPresent())) {
      objects.add(
          ActivatorObjects.internalSlice(
              observed.names(),
              ports,
              observed.activatorAddress(),
              observed.access().activatorPods()));
    }
    if (!observed.isFork() && AgentAccess.usesProxy(observed)) {
      objects.add(withReadiness(AgentService.throughActivator(observed.names(), ports), run));
    } else {
      objects.addFirst(withReadiness(AgentRoutes.service(observed, run.target()), run));
    }
    return objects;
  }

  private static Service withReadiness(Service service, AgentPlan.Run run) {
    var labels = service.getMetadata().getLabels();
    if (labels.containsKey(LabelKeys.ACTIVITY) && run.target().content().healthCheck() == null) {
      labels.put(LabelKeys.READY_BY_PORT, AgentActivity.YES);
    }
    return service;
  }

  /** What puts live routes behind the proxy, whatever the plan; empty if they must be deleted. */
  public static List<HasMetadata> closing(ObservedTraffic observed) {
    var lease = observed.activity();
    return AgentAccess.mayBeRouted(observed)
        ? fromOutside(
            observed,
            lease != null && !Labels.annotation(lease, ObjectAnnotations.ASLEEP).isEmpty())
        : List.of();
  }

  /**
   * What gives a held agent the access of its spec; empty if it has that. Its routes otherwise stay
   * as they are, since its spec lacks the planned sleep and affinity.
   */
  public static List<HasMetadata> whileHeld(
      ObservedTraffic observed, AgentPlan.Run held, Instant now) {
    return !observed.isPublic()
            || (AgentAccess.isApplied(observed)
                && !AgentAccess.isLeavingProxy(observed)
                && !AgentAccess.liveRoutes(observed).isEmpty())
        ? List.of()
        : desired(observed, held, now);
  }

  private static List<HasMetadata> fromOutside(ObservedTraffic observed, boolean holding) {
    var objects =
        new ArrayList<>(
            holding ? AgentRoutes.holdingActivator(observed) : AgentRoutes.activator(observed));
    objects.addAll(AgentRoutes.routes(observed));
    return objects;
  }

  /** Present while its Service leads to both the pods and the activator. */
  private static Optional<Instant> overlapStart(ObservedTraffic observed, Instant now) {
    if (!AgentAccess.isLeavingProxy(observed)) {
      return Optional.empty();
    }
    try {
      var start =
          Instant.parse(Labels.annotation(observed.activity(), ObjectAnnotations.ACCESS_ENDED));
      return Optional.of(start)
          .filter(_ -> now.isBefore(start.plus(OVERLAP)) || !hasReadyPods(observed));
    } catch (DateTimeParseException e) {
      // The Lease still has the policy instead.
      return Optional.of(now);
    }
  }

  /** The operator's own writes cause no event, so it asks for the next step. */
  public static Optional<Duration> untilNextStep(
      ObservedTraffic observed, AgentPlan.Run run, Instant now) {
    if (!run.target().content().hasPort()) {
      return Optional.empty();
    }
    if (!AgentAccess.isApplied(observed)
        || (AgentAccess.liveRoutes(observed).isEmpty()
            && (hasReadyPods(observed) || AgentSleep.isAsleep(observed, run, now))
            && !AgentRoutes.routes(observed).isEmpty())
        || (AgentAccess.isLeavingProxy(observed) && hasReadyPods(observed))) {
      return Optional.of(NEXT_STEP);
    }
    return AgentAccess.isProtected(observed.spec()) && observed.activatorAddress().isEmpty()
        ? Optional.of(Duration.ofMinutes(1))
        : Optional.empty();
  }

  private static boolean hasReadyPods(ObservedTraffic observed) {
    return observed.deployment() != null && LiveDeployment.readyPods(observed.deployment()) > 0;
  }
}
