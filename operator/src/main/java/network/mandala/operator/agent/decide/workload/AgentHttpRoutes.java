package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReferenceBuilder;
import java.util.ArrayList;
import java.util.List;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.config.GatewayRef;
import network.mandala.operator.reconcile.Hashes;

/**
 * The HTTPRoutes of an agent or of its frontend: one for the hosts below the project's ID, one for
 * those below its readable address, and one per custom domain. A route holds only 16 hosts, and a
 * Gateway reports a route as accepted if it serves any of them.
 */
public record AgentHttpRoutes(AgentNames agent, GatewayRef gateway) {

  public List<HTTPRoute> desired(String name, String service, List<String> hosts) {
    var own = hosts.stream().filter(host -> host.endsWith("." + agent.domain())).toList();
    var byId = own.stream().filter(host -> agent.byId(host).equals(host)).toList();
    var readable = own.stream().filter(host -> !byId.contains(host)).toList();
    var routes = new ArrayList<>(List.of(route(name, service, byId, ownParents())));
    if (!readable.isEmpty()) {
      routes.add(route(name + ".readable", service, readable, ownParents()));
    }
    hosts.stream()
        .filter(host -> !own.contains(host))
        // No agent has a dot in its name, so this name is no other agent's.
        .map(
            host ->
                route(name + "." + Hashes.hex(host, 12), service, List.of(host), List.of(parent())))
        .forEach(routes::add);
    return routes;
  }

  private List<ParentReference> ownParents() {
    return gateway.listeners().isEmpty()
        ? List.of(parent())
        : gateway.listeners().stream()
            .map(listener -> parent().edit().withSectionName(listener).build())
            .toList();
  }

  private ParentReference parent() {
    return new ParentReferenceBuilder()
        .withName(gateway.name())
        .withNamespace(gateway.namespace())
        .build();
  }

  /** The match is the default. It is spelled out so that a change to it counts as drift. */
  private HTTPRoute route(
      String name, String service, List<String> hosts, List<ParentReference> parents) {
    return new HTTPRouteBuilder()
        .withMetadata(agent.metadata(name))
        .withNewSpec()
        .withParentRefs(parents)
        .withHostnames(hosts)
        .addNewRule()
        .addNewMatch()
        .withNewPath("PathPrefix", "/")
        .endMatch()
        .addNewBackendRef()
        .withName(service)
        .withPort(AgentService.HTTP_PORT)
        .endBackendRef()
        .endRule()
        .endSpec()
        .build();
  }
}
