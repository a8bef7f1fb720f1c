package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.reconcile.Labels;

/** Lets a node drain evict one pod at a time. A single or unhealthy pod never blocks the drain. */
public final class AgentDisruptionBudget {

  private AgentDisruptionBudget() {}

  public static PodDisruptionBudget desired(AgentNames agent) {
    return of(agent, agent.name(), Labels.COMPONENT_AGENT);
  }

  public static PodDisruptionBudget ofFrontend(AgentNames agent) {
    return of(agent, agent.frontend(), Labels.COMPONENT_FRONTEND);
  }

  private static PodDisruptionBudget of(AgentNames agent, String name, String component) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(agent.metadata(name))
        .withNewSpec()
        .withMaxUnavailable(new IntOrString(1))
        .withUnhealthyPodEvictionPolicy("AlwaysAllow")
        .withNewSelector()
        .withMatchLabels(agent.selector(component))
        .endSelector()
        .endSpec()
        .build();
  }
}
