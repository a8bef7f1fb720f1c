package network.mandala.operator.agent.decide.domain;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.observed.DomainDecision;

/** Decides for which domains the challenges of another provider are answered. Pure. */
public final class SharingRules {
  private static final String ROUTE_REFUSED =
      "It is not shared, because the cluster refuses the route for the other provider's challenges. Ask this provider to read the operator's log.";

  private SharingRules() {}

  /** Without proofs, any tenant could claim a domain that another provider answers for. */
  public static boolean isOffered(AgentSettings settings) {
    return settings.acme() && settings.domains().requireProof();
  }

  /**
   * Adds the state of its sharing to a domain of the spec.
   *
   * @param isBlocked whether the provider has blocked the project
   * @param ownAccount is asked only if the installation shares domains
   */
  public static DomainDecision describe(
      DomainDecision decision,
      AgentSpec spec,
      AgentSettings settings,
      boolean isBlocked,
      Supplier<Optional<String>> ownAccount) {
    var other = wanted(spec, decision.status());
    if (!isOffered(settings)) {
      return other == null
          ? decision
          : decision.with(new DomainSharing(null, null, DomainSharing.NOT_OFFERED));
    }
    var own = ownAccount.get().orElse(null);
    if (other == null) {
      return decision.with(
          new DomainSharing(
              own, null, own == null ? "The provider's account is being created." : null));
    }
    var obstacle =
        switch (decision.routing()) {
          case UNVERIFIED -> "It is not shared while it is not verified.";
          case TAKEN -> "It is not shared, because another agent has it.";
          case RESERVED -> "The installation's own host names cannot be shared.";
          case ROUTED -> {
            if (isBlocked) {
              yield "It is not shared while the project is blocked.";
            }
            yield other.equals(own) ? DomainSharing.OWN_ACCOUNT : null;
          }
        };
    return decision.with(new DomainSharing(own, obstacle == null ? other : null, obstacle));
  }

  /** For a domain whose route cannot be written. It stays among the {@link #accounts}. */
  public static DomainDecision withoutRoute(DomainDecision described) {
    var status = described.status();
    return status.sharesChallenges()
        ? described.with(new DomainSharing(status.sharing().account(), null, ROUTE_REFUSED))
        : described;
  }

  /**
   * The other providers' accounts by host. A status can be old, so the spec must agree with it, and
   * a host that two agents share differently has none.
   */
  public static Map<String, String> accounts(Stream<Agent> agents) {
    var accounts = new HashMap<String, String>();
    var disputed = new HashSet<String>();
    for (var agent : agents.filter(it -> !it.getSpec().sharedDomains().isEmpty()).toList()) {
      var claimed = DomainClaim.of(agent.getSpec()).stream().map(DomainClaim::host).toList();
      for (var domain : domains(agent)) {
        var account = wanted(agent.getSpec(), domain);
        if (needsRoute(domain.sharing(), account)
            && claimed.contains(domain.host())
            && !accounts.computeIfAbsent(domain.host(), _ -> account).equals(account)) {
          disputed.add(domain.host());
        }
      }
    }
    accounts.keySet().removeAll(disputed);
    return accounts;
  }

  private static boolean needsRoute(DomainSharing sharing, String account) {
    return sharing != null
        && account != null
        && (account.equals(sharing.sharedWith()) || ROUTE_REFUSED.equals(sharing.message()));
  }

  /** The hosts whose status does not show this provider's account yet. */
  public static List<String> awaitingAccount(Stream<Agent> agents) {
    return agents
        .flatMap(agent -> domains(agent).stream())
        .filter(domain -> domain.sharing() == null || domain.sharing().account() == null)
        .map(DomainStatus::host)
        .toList();
  }

  private static List<DomainStatus> domains(Agent agent) {
    return agent.getStatus() == null || agent.isMarkedForDeletion()
        ? List.of()
        : agent.getStatus().domains();
  }

  /** An alias follows its domain. */
  private static String wanted(AgentSpec spec, DomainStatus domain) {
    return spec.sharedDomains()
        .get(domain.impliedBy() == null ? domain.host() : domain.impliedBy());
  }
}
