package network.mandala.operator.agent.act;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.project.PodRemoval;
import network.mandala.operator.reconcile.Labels;

/**
 * Stops the pods of a deleted agent without draining. Their owners are deleted first, orphaning
 * them: a ReplicaSet would replace them, and the garbage collector would grant the full grace
 * period.
 */
record QuickStop(KubernetesClient client) {

  private static final List<String> SERVERS =
      List.of(Labels.COMPONENT_AGENT, Labels.COMPONENT_FRONTEND, PodLabels.COMPONENT_EGRESS);

  /** Returns whether it is done. A remaining owner may still create a pod. */
  boolean advance(Agent agent, Context<Agent> context) {

    var namespace = agent.getMetadata().getNamespace();
    var servers =
        "%s=%s,%s=%s,%s in (%s)"
            .formatted(
                Labels.MANAGED_BY,
                Labels.MANDALA,
                LabelKeys.AGENT,
                agent.getMetadata().getName(),
                LabelKeys.COMPONENT,
                String.join(",", SERVERS));
    boolean done = true;
    for (var deployment : context.getSecondaryResourcesAsStream(Deployment.class).toList()) {
      done &= !deleteOrphaning(deployment);
    }
    var sets =
        client
            .apps()
            .replicaSets()
            .inNamespace(namespace)
            .withLabelSelector(servers)
            .list()
            .getItems();
    for (var set : sets) {
      done &= !deleteOrphaning(set);
    }
    // The last look must not be at the cache: nothing else would delete an orphan that it lacks.
    PodRemoval.endAtOnce(
        client,
        done
            ? client.pods().inNamespace(namespace).withLabelSelector(servers).list().getItems()
            : context
                .getSecondaryResourcesAsStream(Pod.class)
                .filter(QuickStop::isServer)
                .toList());
    return done;
  }

  private static boolean isServer(Pod pod) {
    return SERVERS.contains(Labels.label(pod, LabelKeys.COMPONENT));
  }

  /** Returns false if the owner was gone already, which a cache may not know. */
  private boolean deleteOrphaning(HasMetadata owner) {
    return owner.isMarkedForDeletion()
        || !client
            .resource(owner)
            .withPropagationPolicy(DeletionPropagation.ORPHAN)
            .delete()
            .isEmpty();
  }
}
