package network.mandala.operator.agent.decide.traffic;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.operator.agent.decide.domain.AgentHosts;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.config.GatewayRef;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Problem;

/**
 * What the Gateway's listeners and its verdicts on HTTPRoutes mean for an agent's conditions. A
 * missing listener is only reported: the Gateway is the provider's, and Traefik 3.7 lacks
 * ListenerSets.
 */
public record GatewayConditions(ObservedTraffic observed) {

  /**
   * The condition to report while the Gateway does not serve a target; empty once it does. A custom
   * domain counts only once it is rejected, so that adding one leaves the agent ready.
   */
  public Optional<Condition> findUnserved(AgentCondition type, DomainTarget target) {
    if (!observed.gateway().exists()) {
      return Optional.of(notAccepted(type, gateway().describe() + " does not exist."));
    }
    var names = observed.names();
    var own = target == DomainTarget.AGENT ? names.host() : names.host(names.frontend());
    if (verdicts(own).isEmpty()) {
      return Optional.of(
          Conditions.of(
              type.word(),
              Conditions.UNKNOWN,
              AgentReason.PENDING.word(),
              "Waiting for %s to accept the route for %s.".formatted(gateway().describe(), own)));
    }
    var rejected =
        Stream.concat(
                Stream.of(own),
                domains().filter(it -> it.status().leadsTo() == target).map(DomainDecision::host))
            .flatMap(host -> findRejection(host).map(why -> host + " (" + why + ")").stream())
            .toList();
    return rejected.isEmpty()
        ? Optional.empty()
        : Optional.of(
            notAccepted(
                type,
                "%s rejects the route for %s."
                    .formatted(gateway().describe(), String.join(", ", rejected))));
  }

  /** Null without custom domains or HTTPS. The listeners' certificates are not read. */
  Condition domainsCertified() {
    var hosts = domains().map(DomainDecision::host).toList();
    if (hosts.isEmpty() || !observed.settings().url().scheme().equals("https")) {
      return null;
    }
    var lacking = hosts.stream().filter(it -> !observed.gateway().hasHttpsListener(it)).toList();
    return lacking.isEmpty()
        ? Conditions.met(
            AgentCondition.CERTIFIED,
            AgentReason.CERTIFIED,
            gateway().describe() + " has an HTTPS listener for each domain.")
        : Conditions.unmet(
            AgentCondition.CERTIFIED,
            new Problem(
                AgentReason.NO_HTTPS_LISTENER,
                "No HTTPS listener of %s names %s. Ask the provider to add one with a certificate."
                    .formatted(gateway().describe(), String.join(", ", lacking))));
  }

  private Stream<DomainDecision> domains() {
    return AgentHosts.in(observed, DomainDecision.Routing.ROUTED).filter(it -> !it.isImplied());
  }

  /** One listener that accepts the route is enough: the others may be for other projects. */
  private Optional<String> findRejection(String host) {
    var verdicts = verdicts(host);
    return verdicts.stream().allMatch(it -> Conditions.FALSE.equals(it.getStatus()))
        ? verdicts.stream().map(Condition::getReason).findFirst()
        : Optional.empty();
  }

  /** Of any generation, so that the agent stays ready while its backend changes. */
  private List<Condition> verdicts(String host) {
    return observed.gateway().findRoute(host).map(HTTPRoute::getStatus).stream()
        .flatMap(status -> status.getParents().stream())
        .filter(parent -> gateway().name().equals(parent.getParentRef().getName()))
        .filter(it -> Objects.equals(gateway().namespace(), it.getParentRef().getNamespace()))
        .flatMap(parent -> parent.getConditions().stream())
        .filter(it -> "Accepted".equals(it.getType()) && !Conditions.UNKNOWN.equals(it.getStatus()))
        .toList();
  }

  private GatewayRef gateway() {
    return observed.settings().ingress().gateway();
  }

  private static Condition notAccepted(AgentCondition type, String why) {
    return Conditions.unmet(
        type,
        new Problem(
            AgentReason.ROUTE_NOT_ACCEPTED, why + " Ask the provider to check the Gateway."));
  }
}
