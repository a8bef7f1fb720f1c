package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import network.mandala.operator.registry.TagAnswer;

/**
 * The live state of an agent's frontend.
 *
 * @param deployment null when there is none
 * @param ingress null when there is none
 * @param shortNameOwner name of the agent that has the project's short host name; empty: it is free
 *     for this one
 * @param tag the registry's answer for its image tag; null if there is none yet
 */
public record ObservedFrontend(
    Deployment deployment, Ingress ingress, String shortNameOwner, TagAnswer tag) {

  public static ObservedFrontend none() {
    return new ObservedFrontend(null, null, "", null);
  }
}
