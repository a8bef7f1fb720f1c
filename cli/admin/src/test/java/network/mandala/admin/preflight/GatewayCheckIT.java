package network.mandala.admin.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Programs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class GatewayCheckIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();

  private static final String GATEWAY =
      """
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: default}
      spec:
        gatewayClassName: envoy
        listeners: [{name: web, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: proxy
        namespace: kube-system
        labels: {gateway.networking.k8s.io/gateway-name: public}
      spec:
        selector: {matchLabels: {app: proxy}}
        template:
          metadata: {labels: {app: proxy}}
          spec: {containers: [{name: proxy, image: proxy}]}
      """;

  @Test
  void aGatewayAndItsPodsAreFoundOnceTheClusterHasTheApi() throws Exception {
    var client = API.client();
    assertThat(ingress().message()).startsWith("there is no IngressClass and no Gateway");

    var crd =
        Programs.packageFolder("gateway-api")
            .resolve("crds/gateway.networking.k8s.io_gateways.yaml");
    client.resource(Files.readString(crd)).serverSideApply();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              client.resourceList(GATEWAY).serverSideApply();
              assertThat(ingress().message())
                  .startsWith("Gateway default/public is not programmed");
            });

    assertThat(ingress().values())
        .isEqualTo(
            Map.of(
                "ingress.gateway.name", "public",
                "ingress.gateway.namespace", "default",
                "ingress.namespace", "kube-system"));
  }

  private static CheckResult ingress() {
    return new Preflight(new ClusterObserver(API.client()).observe(), ChartValues.EMPTY)
        .results().stream()
            .filter(result -> result.check().equals("ingress"))
            .findFirst()
            .orElseThrow();
  }
}
