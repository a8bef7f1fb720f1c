package network.mandala.operator.agent.observe;

import java.util.Comparator;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.decide.observed.AgentNames;

/** Decides which agent of a project has the short frontend host name. */
record FrontendHostOwner(AgentEventSources sources) {

  private static final Comparator<Agent> AGE =
      Comparator.<Agent, String>comparing(agent -> agent.getMetadata().getCreationTimestamp())
          .thenComparing(agent -> agent.getMetadata().getUid());

  /**
   * An agent named "frontend" wins, then the frontend that already has the name, then the oldest
   * agent. Empty if this agent may have it.
   */
  String shortNameOwner(Agent agent) {
    var neighbors = sources.agentsIn(agent.getMetadata().getNamespace());
    return neighbors.stream()
        .filter(other -> AgentNames.SHORT_FRONTEND.equals(other.getMetadata().getName()))
        .filter(other -> !other.isMarkedForDeletion())
        .findFirst()
        .or(
            () ->
                neighbors.stream()
                    .filter(this::hasFrontend)
                    .filter(other -> !isSame(other, agent) && !other.isMarkedForDeletion())
                    .filter(other -> hasShortNameBefore(other, agent))
                    .min(AGE))
        .map(owner -> owner.getMetadata().getName())
        .orElse("");
  }

  private boolean hasShortNameBefore(Agent other, Agent agent) {
    var order =
        Comparator.comparing(this::servesShortName)
            .thenComparing(FrontendHostOwner::reportsShortName)
            .reversed()
            .thenComparing(AGE);
    return order.compare(other, agent) < 0;
  }

  private boolean hasFrontend(Agent agent) {
    return agent.getSpec().frontend() != null || !sources.routes().frontendHostsOf(agent).isEmpty();
  }

  /**
   * The status outlives the route, which a suspension removes and a restore does not bring back.
   */
  private static boolean reportsShortName(Agent agent) {
    var url = agent.getStatus() == null ? null : agent.getStatus().frontendUrl();
    return url != null && url.contains("://" + AgentNames.SHORT_FRONTEND + ".");
  }

  private boolean servesShortName(Agent agent) {
    return sources.routes().frontendHostsOf(agent).stream()
        .anyMatch(host -> host.startsWith(AgentNames.SHORT_FRONTEND + "."));
  }

  private static boolean isSame(Agent a, Agent b) {
    return a.getMetadata().getUid().equals(b.getMetadata().getUid());
  }
}
