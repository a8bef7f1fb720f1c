package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import network.mandala.crds.testing.ApiServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the chart finds on a real API server when it is given only a domain. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DiscoveryIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();

  private static final String ISSUER = "cert-manager.io/cluster-issuer";
  private static final String WORKLOAD =
      "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: %s, namespace: %s}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}";

  @BeforeAll
  static void furnishTheCluster() {
    for (var namespace : List.of("edge", "mandala-project-demo", "mandala-system")) {
      create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(namespace));
    }
    createClass("nginx", false);
    create(WORKLOAD.formatted("ingress-nginx", "edge"));
    create(WORKLOAD.formatted("nginx", "mandala-project-demo"));
    create(WORKLOAD.formatted("node-local-dns", "kube-system"));
    create(
        "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {addresses: [{type: InternalIP, address: 10.0.0.1}, {type: ExternalIP, address: 203.0.113.7}, {type: ExternalIP, address: '2001:db8::7'}, {type: Hostname, address: a}]}}");
    create(
        "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusterissuers.cert-manager.io}, spec: {group: cert-manager.io, scope: Cluster, names: {kind: ClusterIssuer, plural: clusterissuers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}");
    createIssuer("first");
  }

  @Test
  @Order(1)
  void theProvidersValuesAreNeverOverruled() throws Exception {
    var config =
        dryRun(
            "ingress.className=own,ingress.namespace=mine,ingress.annotations.a=b,network.deniedCidrs={192.0.2.0/24}");

    assertThat(config.at("/ingress/className").asText()).isEqualTo("own");
    assertThat(config.at("/ingress/namespace").asText()).isEqualTo("mine");
    assertThat(config.at("/ingress/annotations")).hasToString("{\"a\":\"b\"}");
    assertThat(config.at("/network/deniedCidrs")).hasToString("[\"192.0.2.0/24\"]");
  }

  @Test
  @Order(2)
  void nothingIsLookedForIfDiscoveryIsOff() throws Exception {
    assertHasDefaults(dryRun("discovery=false"));
  }

  @Test
  @Order(3)
  void aNewInstallationFindsControllerIssuerAndAddresses() throws Exception {
    var config = upgrade();

    assertFoundTheFirstOnes(config);
    assertThat(config.at("/network/deniedCidrs").toString())
        .contains("203.0.113.7/32", "2001:db8::7/128")
        .doesNotContain("10.0.0.1");
    var bridge = API.client().configMaps().inNamespace("mandala-system").withName("mandala-bridge");
    assertThat(
            Helm.yaml(bridge.require().getData().get("bridge.yaml")).at("/exports/denyAddresses"))
        .isEqualTo(config.at("/network/deniedCidrs"));
    assertThat(config.at("/network/dns/cidrs")).hasToString("[\"169.254.20.10/32\"]");
    var ingresses = API.client().network().v1().ingresses().inNamespace("mandala-system").list();
    assertThat(ingresses.getItems())
        .isNotEmpty()
        .allSatisfy(
            ingress -> {
              assertThat(ingress.getSpec().getIngressClassName()).isEqualTo("nginx");
              assertThat(ingress.getMetadata().getAnnotations()).containsEntry(ISSUER, "first");
            });
  }

  @Test
  @Order(4)
  void anUpgradeKeepsThemWhenOthersAppear() throws Exception {
    createClass("traefik", true);
    createIssuer("second");
    create(WORKLOAD.formatted("nginx", "default"));

    assertFoundTheFirstOnes(upgrade());
  }

  @Test
  @Order(5)
  void anInstallationOfAnEarlierChartStaysAsItsValuesSay() throws Exception {
    API.client().configMaps().inNamespace("mandala-system").withName("mandala-discovered").delete();

    assertHasDefaults(upgrade());
  }

  private static void assertFoundTheFirstOnes(JsonNode config) {
    assertThat(config.at("/ingress/className").asText()).isEqualTo("nginx");
    assertThat(config.at("/ingress/namespace").asText()).isEqualTo("edge");
    assertThat(config.at("/ingress/annotations").path(ISSUER).asText()).isEqualTo("first");
  }

  private static void assertHasDefaults(JsonNode config) {
    assertThat(config.path("ingress").has("className")).isFalse();
    assertThat(config.path("ingress").has("annotations")).isFalse();
    assertThat(config.at("/ingress/namespace").asText()).isEqualTo("kube-system");
    assertThat(config.at("/network/deniedCidrs")).isEmpty();
  }

  private static JsonNode dryRun(String values) throws Exception {
    var objects =
        Helm.objects(
            "--dry-run=server",
            "--kubeconfig=" + API.kubeconfig(),
            "--set=domain=a.example,crds.install=false," + values);
    return Helm.yaml(
        Helm.named(objects, "ConfigMap", "mandala-operator").at("/data/config.yaml").asText());
  }

  private static JsonNode upgrade() throws Exception {
    var outcome =
        Helm.run(
            List.of(
                "upgrade",
                "--install",
                "mandala",
                Helm.CHART.toString(),
                "--kubeconfig=" + API.kubeconfig(),
                "--namespace=mandala-system",
                "--no-hooks",
                "--set=domain=a.example,crds.install=false,prometheus.enabled=true"));
    assertThat(outcome.code()).as(outcome.output()).isZero();
    var config =
        API.client().configMaps().inNamespace("mandala-system").withName("mandala-operator");
    return Helm.yaml(config.require().getData().get("config.yaml"));
  }

  private static void createClass(String name, boolean isDefault) {
    create(
        "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: %s, annotations: {ingressclass.kubernetes.io/is-default-class: '%s'}}, spec: {controller: a.example/b}}"
            .formatted(name, isDefault));
  }

  private static void createIssuer(String name) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(
            () ->
                create(
                    "{apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: %s}}"
                        .formatted(name)));
  }

  private static void create(String yaml) {
    API.client().resource("---\n" + yaml).create();
  }
}
