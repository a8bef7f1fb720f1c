package network.mandala.admin.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mandala.admin.preflight.ClusterSurvey.Gateway;
import network.mandala.admin.preflight.ClusterSurvey.Listener;

/** Reads the Gateways of a cluster; there are none without the Gateway API. */
record GatewayObserver(KubernetesClient client) {
  private static final String GATEWAYS = "/apis/gateway.networking.k8s.io/v1/gateways";

  /** On the workloads that a controller creates for one Gateway (GEP-1762). */
  private static final String GATEWAY_NAME = "gateway.networking.k8s.io/gateway-name";

  List<Gateway> observe(List<HasMetadata> workloads) {
    var list = client.raw(GATEWAYS);
    if (list == null) {
      return List.of();
    }
    return client
        .getKubernetesSerialization()
        .unmarshal(list, JsonNode.class)
        .path("items")
        .valueStream()
        .map(found -> gateway(found, workloads))
        .toList();
  }

  private static Gateway gateway(JsonNode found, List<HasMetadata> workloads) {
    var name = found.at("/metadata/name").asText();
    var className = found.at("/spec/gatewayClassName").asText();
    var labeled =
        namespaces(workloads, it -> name.equals(it.getMetadata().getLabels().get(GATEWAY_NAME)));
    return new Gateway(
        name,
        found.at("/metadata/namespace").asText(),
        found
            .at("/status/conditions")
            .valueStream()
            .anyMatch(
                it ->
                    it.path("type").asText().equals("Programmed")
                        && it.path("status").asText().equals("True")),
        found
            .at("/spec/listeners")
            .valueStream()
            .map(
                it ->
                    new Listener(
                        it.path("name").asText(),
                        it.path("protocol").asText(),
                        it.at("/allowedRoutes/namespaces/from").asText("Same")))
            .toList(),
        labeled.isEmpty()
            ? namespaces(workloads, it -> it.getMetadata().getName().contains(className))
            : labeled);
  }

  private static Set<String> namespaces(List<HasMetadata> workloads, Predicate<HasMetadata> test) {
    return workloads.stream()
        .filter(test)
        .map(workload -> workload.getMetadata().getNamespace())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
