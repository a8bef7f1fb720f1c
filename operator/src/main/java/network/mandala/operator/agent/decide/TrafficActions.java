package network.mandala.operator.agent.decide;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.operator.agent.decide.domain.AgentCertificates;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.agent.decide.traffic.AgentAccess;
import network.mandala.operator.agent.decide.traffic.AgentTraffic;
import network.mandala.operator.reconcile.Problem;

/** Decides the writes for routes, domains and certificates that are not those of children. */
final class TrafficActions {
  private TrafficActions() {}

  static Optional<AgentAction> close(ObservedTraffic observed, Problem misread) {
    var routes = AgentAccess.liveRoutes(observed);
    return (observed.isPublic() && !AgentAccess.isProtected(observed.spec()))
            || routes.isEmpty()
            || AgentAccess.isApplied(observed)
        ? Optional.empty()
        : Optional.of(
            new AgentAction.CloseRoutes(
                misread == null ? AgentTraffic.closing(observed) : List.of(),
                AgentAccess.isExposed(observed) ? routes : List.of()));
  }

  static List<AgentAction.OrderCertificate> orders(ObservedTraffic observed, Instant now) {
    return AgentCertificates.due(observed, now).stream()
        .map(AgentAction.OrderCertificate::new)
        .toList();
  }

  static List<AgentAction> followUps(ObservedTraffic observed) {
    var actions = new ArrayList<AgentAction>();
    if (observed.settings().acme()) {
      actions.add(new AgentAction.CleanUpChallenges());
    }
    observed.changedDomains().forEach(domain -> actions.add(new AgentAction.WakeClaimants(domain)));
    if (observed.specChanged()) {
      actions.add(new AgentAction.WakeFrontends());
    }
    return actions;
  }
}
