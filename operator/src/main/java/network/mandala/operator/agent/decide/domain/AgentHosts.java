package network.mandala.operator.agent.decide.domain;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;

/** The host names of an agent. */
public final class AgentHosts {

  private AgentHosts() {}

  /** The agent's own host names and its routed domains. */
  public static List<String> routed(ObservedTraffic observed) {
    return Stream.concat(
            observed.names().hosts(observed.name()).stream(), domains(observed, DomainTarget.AGENT))
        .toList();
  }

  /** The domains routed to a target. */
  static Stream<String> domains(ObservedTraffic observed, DomainTarget target) {
    return in(observed, DomainDecision.Routing.ROUTED)
        .filter(decision -> decision.status().leadsTo() == target)
        .map(DomainDecision::host);
  }

  /** Domains that another agent has, or that the installation reserves. */
  public static List<DomainDecision> refused(ObservedTraffic observed) {
    return in(observed, DomainDecision.Routing.TAKEN, DomainDecision.Routing.RESERVED).toList();
  }

  /** Unverified domains, without their aliases. */
  public static List<DomainDecision> unverified(ObservedTraffic observed) {
    return in(observed, DomainDecision.Routing.UNVERIFIED)
        .filter(decision -> !decision.isImplied())
        .toList();
  }

  public static Stream<DomainDecision> in(
      ObservedTraffic observed, DomainDecision.Routing... routings) {
    var wanted = Set.of(routings);
    return observed.domains().stream().filter(decision -> wanted.contains(decision.routing()));
  }
}
