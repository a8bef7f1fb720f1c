package network.mandala.operator.agent.decide.traffic;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.access.AccessPolicy;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.agent.decide.plan.AgentReplicas;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Problem;

/** Whether an agent is behind the access proxy, and whether its live routes are. */
public final class AgentAccess {

  private AgentAccess() {}

  /** Whether it has members or a price. */
  public static boolean isProtected(AgentSpec spec) {
    return spec.effectiveAccess() == Access.MEMBERS
        || (spec.effectiveAccess() == Access.PUBLIC && spec.price() != null);
  }

  /** A private agent needs the proxy only to be woken. */
  public static boolean wantsProxy(AgentSpec spec) {
    return isProtected(spec)
        || (spec.effectiveAccess() == Access.PRIVATE
            && spec.scaling().sleep() != null
            && !AgentReplicas.polls(spec));
  }

  /** Whether the Lease says that the agent is behind the proxy, or has just left it. */
  public static boolean knowsProxy(Lease lease) {
    return lease != null
        && !(Labels.annotation(lease, ObjectAnnotations.ACCESS).isEmpty()
            && Labels.annotation(lease, ObjectAnnotations.ACCESS_ENDED).isEmpty());
  }

  /** The pods of forks cannot reach the activator, so they call each other directly. */
  static boolean usesProxy(ObservedTraffic observed) {
    return wantsProxy(observed.spec())
        && !observed.activatorAddress().isEmpty()
        && (observed.isPublic() || !observed.isFork());
  }

  public static boolean isLeavingProxy(ObservedTraffic observed) {
    return knowsProxy(observed.activity())
        && !usesProxy(observed)
        && !observed.activatorAddress().isEmpty();
  }

  /** The policy that its Lease is to have; empty without the proxy. */
  static String desiredPolicy(ObservedTraffic observed) {
    return usesProxy(observed)
        ? AccessPolicy.of(observed.projectName(), observed.spec()).orElseThrow().json()
        : "";
  }

  /** The policy that its Lease has; empty if it has none. */
  static String livePolicy(ObservedTraffic observed) {
    return observed.activity() == null
        ? ""
        : Labels.annotation(observed.activity(), ObjectAnnotations.ACCESS);
  }

  /** Whether it may have routes at all. */
  public static boolean mayBeRouted(ObservedTraffic observed) {
    return isProtected(observed.spec()) ? usesProxy(observed) : observed.isPublic();
  }

  /** Whether the live Lease and routes let in those whom the spec does. */
  public static boolean isApplied(ObservedTraffic observed) {
    return livePolicy(observed).equals(desiredPolicy(observed)) && !isExposed(observed);
  }

  /** Whether a live route lets anybody in, though the spec does not. */
  public static boolean isExposed(ObservedTraffic observed) {
    if (observed.isPublic() && !isProtected(observed.spec())) {
      return false;
    }
    var proxy = observed.names().activatorService();
    boolean checked = mayBeRouted(observed) && !livePolicy(observed).isEmpty();
    return liveRoutes(observed).stream()
        .anyMatch(route -> !checked || !backends(route).allMatch(proxy::equals));
  }

  /** Those of the agent, without its frontend's. */
  public static List<HasMetadata> liveRoutes(ObservedTraffic observed) {
    return Stream.<HasMetadata>concat(
            Stream.ofNullable(observed.ingress()), observed.gateway().routes().stream())
        .filter(route -> (route.getMetadata().getName() + ".").startsWith(observed.name() + "."))
        .filter(route -> !route.isMarkedForDeletion())
        .toList();
  }

  private static Stream<String> backends(HasMetadata route) {
    return route instanceof Ingress ingress
        ? ingress.getSpec().getRules().stream()
            .flatMap(rule -> Stream.ofNullable(rule.getHttp()))
            .flatMap(http -> http.getPaths().stream())
            .flatMap(path -> Stream.ofNullable(path.getBackend().getService()))
            .map(backend -> backend.getName())
        : ((HTTPRoute) route)
            .getSpec().getRules().stream()
                .flatMap(rule -> rule.getBackendRefs().stream())
                .map(backend -> backend.getName());
  }

  /** Why callers cannot be checked in this installation. */
  public static Optional<Problem> obstacle(ObservedTraffic observed) {
    if (!isProtected(observed.spec())) {
      return Optional.empty();
    }
    if (observed.activatorAddress().isEmpty()) {
      return Optional.of(unavailable("activator", "the agent has no route"));
    }
    return observed.settings().bridgeUrl().isEmpty()
        ? Optional.of(unavailable("bridge", "callers get 503"))
        : Optional.empty();
  }

  private static Problem unavailable(String part, String result) {
    return new Problem(
        AgentReason.ACCESS_UNAVAILABLE,
        "Members and prices need the %s, which this installation lacks, so %s. Ask the provider to enable it, or make the agent public and free."
            .formatted(part, result));
  }
}
