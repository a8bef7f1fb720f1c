package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.config.GatewayRef;
import network.mandala.operator.reconcile.Informers;
import network.mandala.operator.reconcile.Labels;

/**
 * The live Ingresses and HTTPRoutes of agents. Both kinds are read and pruned whichever is
 * configured, so that an installation can switch. HTTPRoutes are watched only with a Gateway.
 */
public final class RouteObjects {

  private final GatewayRef gateway;
  private final LeftoverHttpRoutes leftovers;
  private InformerEventSource<Ingress, Agent> ingresses;
  private InformerEventSource<HTTPRoute, Agent> httpRoutes;

  public RouteObjects(KubernetesClient client, GatewayRef gateway) {
    this.gateway = gateway;
    this.leftovers = new LeftoverHttpRoutes(client);
  }

  List<EventSource<?, Agent>> eventSources(EventSourceContext<Agent> context) {
    ingresses = watch(Ingress.class, context);
    if (!gateway.isSet()) {
      return List.of(ingresses);
    }
    httpRoutes = watch(HTTPRoute.class, context);
    return List.of(ingresses, httpRoutes);
  }

  /** Hosts that lead to the agent's frontend now, at least those below the project's. */
  List<String> frontendHostsOf(Agent agent) {
    var name = AgentNames.frontendOf(agent.getMetadata().getName());
    var id = new ResourceID(name, agent.getMetadata().getNamespace());
    var routes =
        gateway.isSet()
            ? httpRoutes.get(id).stream()
            : leftovers.of(agent).stream().filter(it -> it.getMetadata().getName().equals(name));
    return Stream.concat(
            routes.flatMap(route -> route.getSpec().getHostnames().stream()),
            ingresses.get(id).stream()
                .flatMap(ingress -> ingress.getSpec().getRules().stream())
                .map(IngressRule::getHost))
        .toList();
  }

  public LeftoverHttpRoutes leftovers() {
    return leftovers;
  }

  private static <R extends HasMetadata> InformerEventSource<R, Agent> watch(
      Class<R> kind, EventSourceContext<Agent> context) {
    return Informers.ofChildren(
        kind, Agent.class, Labels.AGENT_CHILDREN_SELECTOR, LabelKeys.AGENT, context);
  }
}
