package network.mandala.operator.agent.decide.domain;

import java.util.List;
import java.util.Objects;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.webhook.rule.RouteRules;

/**
 * Decides about the www alias of a domain. Pure.
 *
 * <p>The domain's TXT record verifies both. An agent that verified the alias itself always wins,
 * because the domain's owner has delegated it.
 */
public final class WwwAlias {

  private WwwAlias() {}

  /**
   * @param of the decision about the domain
   * @param others agents that also claim the alias
   */
  public static DomainDecision decide(
      DomainClaim claim,
      DomainDecision of,
      Agent agent,
      AgentSettings settings,
      List<Agent> others) {
    boolean routed = of.routing() == DomainDecision.Routing.ROUTED;
    var routing =
        RouteRules.isReserved(claim.host(), settings.domain())
            ? DomainDecision.Routing.RESERVED
            : routed && others.stream().anyMatch(other -> hasVerified(other, claim.host(), agent))
                ? DomainDecision.Routing.TAKEN
                : of.routing();
    var known = of.status();
    var status =
        new DomainStatus(
            claim.host(),
            known.state(),
            known.verifiedAt(),
            known.missingSince(),
            null,
            switch (routing) {
              case ROUTED, UNVERIFIED -> "Alias of %s.".formatted(claim.impliedBy());
              case TAKEN -> "Another agent has verified this host name and serves it.";
              case RESERVED -> "Host names under the installation's domain are reserved.";
            },
            null,
            claim.target(),
            claim.impliedBy());
    return new DomainDecision(status, routing, false, of.recheck());
  }

  private static boolean hasVerified(Agent other, String host, Agent agent) {
    return !other.getMetadata().getUid().equals(agent.getMetadata().getUid())
        && !other.isMarkedForDeletion()
        && other.getStatus() != null
        && other.getStatus().domains().stream()
            .filter(status -> status.host().equals(host))
            .filter(status -> status.state() == DomainState.VERIFIED)
            .map(DomainStatus::impliedBy)
            .anyMatch(Objects::isNull);
  }
}
