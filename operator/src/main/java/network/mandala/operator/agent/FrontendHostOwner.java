package network.mandala.operator.agent;

import java.util.Comparator;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.observed.AgentNames;

/** Decides which agent of a project has the short frontend host name. */
record FrontendHostOwner(AgentEventSources sources) {

  private static final Comparator<Agent> AGE =
      Comparator.<Agent, String>comparing(agent -> agent.getMetadata().getCreationTimestamp())
          .thenComparing(agent -> agent.getMetadata().getUid());

  /**
   * An agent named "frontend" wins, then the frontend that already serves the name, then the oldest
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
    boolean otherHasIt = hasShortName(other);
    return otherHasIt == hasShortName(agent) ? AGE.compare(other, agent) < 0 : otherHasIt;
  }

  private boolean hasFrontend(Agent agent) {
    return agent.getSpec().frontend() != null || !sources.routes().frontendHostsOf(agent).isEmpty();
  }

  private boolean hasShortName(Agent agent) {
    return sources.routes().frontendHostsOf(agent).stream()
        .anyMatch(host -> host.startsWith(AgentNames.SHORT_FRONTEND + "."));
  }

  private static boolean isSame(Agent a, Agent b) {
    return a.getMetadata().getUid().equals(b.getMetadata().getUid());
  }
}
