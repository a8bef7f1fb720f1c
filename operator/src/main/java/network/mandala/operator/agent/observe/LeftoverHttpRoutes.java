package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPRoutes that remain after an installation went back to Ingresses. They are listed once and
 * not watched, because the cluster may not have the Gateway API. Thread-safe.
 */
public final class LeftoverHttpRoutes {

  private static final Logger log = LoggerFactory.getLogger(LeftoverHttpRoutes.class);

  private final KubernetesClient client;

  /** By agent. Null until the first reconciliation, when the previous leader has stopped. */
  private final AtomicReference<Map<ResourceID, List<HTTPRoute>>> routes = new AtomicReference<>();

  LeftoverHttpRoutes(KubernetesClient client) {
    this.client = client;
  }

  public List<HTTPRoute> of(Agent agent) {
    if (routes.get() == null) {
      routes.compareAndSet(null, load());
    }
    return routes.get().getOrDefault(ResourceID.fromResource(agent), List.of());
  }

  /** Call it once they are deleted. */
  public void forget(Agent agent) {
    routes.get().remove(ResourceID.fromResource(agent));
  }

  private Map<ResourceID, List<HTTPRoute>> load() {
    return list().stream()
        .collect(
            Collectors.groupingByConcurrent(
                route ->
                    new ResourceID(
                        route.getMetadata().getLabels().get(LabelKeys.AGENT),
                        route.getMetadata().getNamespace())));
  }

  private List<HTTPRoute> list() {
    try {
      return client
          .resources(HTTPRoute.class)
          .inAnyNamespace()
          .withLabelSelector(Labels.AGENT_CHILDREN_SELECTOR)
          .list()
          .getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        log.warn("Cannot look for leftover HTTPRoutes: let the operator list and delete them");
      } else if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return List.of();
    }
  }
}
