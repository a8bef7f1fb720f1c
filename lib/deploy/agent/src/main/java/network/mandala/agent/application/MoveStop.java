package network.mandala.agent.application;

import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * Says that a move has stopped an Agent, whatever its spec says. Pure.
 *
 * @param wasSuspended what {@code spec.suspend} was before
 * @param destination the URL of a bridge
 */
public record MoveStop(boolean wasSuspended, String destination) {

  public static Optional<MoveStop> of(Agent agent) {
    return Optional.of(AgentFacts.annotation(agent, ResourceAnnotations.STOPPED_BY_MOVE))
        .filter(text -> !text.isEmpty())
        .map(text -> new MoveStop(text.startsWith("suspended"), text.replaceFirst("^\\S* ", "")));
  }

  /** Whether it would have no pods without a move either. */
  public static boolean isSuspendedByTenant(Agent agent) {
    return of(agent).map(MoveStop::wasSuspended).orElse(agent.getSpec().suspend())
        || Objects.equals(agent.getSpec().scaling().replicas(), 0);
  }

  public String annotation() {
    return (wasSuspended ? "suspended " : "running ") + destination;
  }
}
