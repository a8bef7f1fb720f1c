package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.operator.project.PodRemoval;
import network.mandala.operator.reconcile.Labels;

/**
 * Stops the pods of a deleted agent without draining. Their owners are deleted first, orphaning
 * them: a ReplicaSet would replace them, and the garbage collector would grant the full grace
 * period.
 */
final class QuickStop {

  private static final int DEFAULT_GRACE_SECONDS = 30;

  private final KubernetesClient client;

  QuickStop(KubernetesClient client) {
    this.client = client;
  }

  /** Not if the agent has a longer grace period or a volume, which may be restored. */
  static boolean suits(AgentSpec spec) {
    return spec.schedule() == null
        && !spec.ports().isEmpty()
        && spec.terminationGraceSeconds() <= DEFAULT_GRACE_SECONDS
        && spec.storage() == null;
  }

  /** Returns whether it is done. A remaining owner may still create a pod. */
  boolean advance(Agent agent) {
    if (!suits(agent.getSpec())) {
      return true;
    }
    var namespace = agent.getMetadata().getNamespace();
    var children =
        "%s=%s,%s=%s"
            .formatted(
                Labels.MANAGED_BY, Labels.MANDALA, Labels.AGENT, agent.getMetadata().getName());
    var servers =
        "%s,%s in (%s,%s)"
            .formatted(
                children, Labels.COMPONENT, Labels.COMPONENT_AGENT, Labels.COMPONENT_FRONTEND);
    var deployments =
        client
            .apps()
            .deployments()
            .inNamespace(namespace)
            .withLabelSelector(children)
            .list()
            .getItems();
    deployments.forEach(this::deleteOrphaning);
    var sets =
        client
            .apps()
            .replicaSets()
            .inNamespace(namespace)
            .withLabelSelector(servers)
            .list()
            .getItems();
    sets.forEach(this::deleteOrphaning);
    PodRemoval.endAtOnce(
        client, client.pods().inNamespace(namespace).withLabelSelector(servers).list().getItems());
    return deployments.isEmpty() && sets.isEmpty();
  }

  private void deleteOrphaning(HasMetadata owner) {
    if (!owner.isMarkedForDeletion()) {
      client.resource(owner).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    }
  }
}
