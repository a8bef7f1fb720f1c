package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import java.util.List;
import java.util.Optional;

/**
 * The state of the Gateway API for one agent. Empty in an installation with Ingresses.
 *
 * @param routes of the agent and its frontend
 * @param exists whether the configured Gateway does
 * @param httpsHosts the host names of its HTTPS listeners, which may be wildcards
 */
public record ObservedGateway(List<HTTPRoute> routes, boolean exists, List<String> httpsHosts) {

  public static final ObservedGateway NONE = new ObservedGateway(List.of(), false, List.of());

  public Optional<HTTPRoute> findRoute(String host) {
    return routes.stream()
        .filter(route -> route.getSpec().getHostnames().contains(host))
        .findFirst();
  }

  /** A listener's wildcard matches any depth, but its certificate covers one level. */
  public boolean hasHttpsListener(String host) {
    return httpsHosts.contains(host) || httpsHosts.contains(host.replaceFirst("^[^.]+", "*"));
  }
}
