package network.mandala.tenant.service.application;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ServicePin;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.kubernetes.FieldManager;

/** The writes that concern an application's services, with a tenant's rights. */
public record ApplicationWriter(KubernetesClient client, FieldManager manager, String namespace) {

  /**
   * Deletes an agent with its services. Kubernetes would too, but only after the main agent is
   * gone, and not one that the operator has yet to see.
   */
  public void delete(Agent agent) {
    // The main agent first, or a commit could create its services again.
    client.resource(agent).delete();
    services(agent.getMetadata().getName()).forEach(service -> client.resource(service).delete());
  }

  /** Services that were rolled back alone follow their main agent again. */
  public void endOwnRollbacks(String main) {
    for (var service : services(main)) {
      if (ServicePin.hasOwnPin(service)) {
        var annotations =
            Map.of(ResourceAnnotations.ROLLED_BACK_WITH_MAIN, service.getSpec().release());
        manager.merge(
            client.resource(service), Map.of("metadata", Map.of("annotations", annotations)));
      }
    }
  }

  private List<Agent> services(String main) {
    return Applications.servicesOf(
        main, client.resources(Agent.class).inNamespace(namespace).list().getItems());
  }
}
