package network.mandala.operator.agent;

import static network.mandala.fixtures.StubServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.testing.ApiServer;
import network.mandala.fixtures.StubServer;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An installation behind a Gateway, with the chart's rights and requests through Traefik. */
class HttpRoutesOnTheApiServerIT {

  @RegisterExtension static final ApiServer api = ApiServer.aloneWithControllers();

  private static final String SYSTEM = "mandala-system";
  private static final String GATEWAY = "ingress.gateway.name=public";
  private static final Set<String> CHART_KINDS =
      Set.of("ClusterRole", "Service", "HTTPRoute", "ReferenceGrant");

  @TempDir private static Path folder;
  private static TestGateway gateway;
  private static TestOperator operator;
  private static Tenant tenant;
  private static final List<StubServer> backends = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    gateway = new TestGateway(api, folder);
    TestOperator.grantRights(api);
    useGateway(Writes.unlimited());
    tenant = Tenant.withProject(api.client(), "demo");
  }

  @AfterAll
  static void stop() {
    operator.close();
    gateway.close();
    backends.forEach(backend -> backend.close());
  }

  @Test
  void requestsFollowTheSpecUntilTheAgentIsDeleted() throws Exception {
    tenant.run(
        "shop",
        "{source: {image: a}, domains: [api.shop.org], frontend: {image: f, domains: [shop.org]}}");
    serve(tenant.namespace(), "shop", "http");
    serve(tenant.namespace(), "shop-frontend", "http");

    awaitAnswer("shop.demo.example.org", "/a/b", "shop");
    awaitAnswer("api.shop.org", "/", "shop");
    awaitAnswer("shop-frontend.demo.example.org", "/", "shop-frontend");
    awaitAnswer("www.shop.org", "/", "shop-frontend");
    assertThat(tenant.children("shop")).noneMatch(child -> child.startsWith("Ingress/"));
    assertThat(tenant.condition("shop", AgentCondition.CERTIFIED).getReason())
        .isEqualTo("NoHttpsListener");

    tenant.run("shop", "{source: {image: a}, domains: [other.org]}");
    awaitAnswer("other.org", "/", "shop");
    awaitNoRoute("api.shop.org", "/");
    eventually(
        () ->
            assertThat(routedHosts("shop"))
                .containsExactlyInAnyOrder("shop.demo.example.org", "other.org"));

    tenant.delete("shop");
    awaitNoRoute("shop.demo.example.org", "/");
    eventually(() -> assertThat(routedHosts("shop")).isEmpty());
  }

  @Test
  void aDomainThatNoListenerServesIsReported() {
    tenant.run("lost", "{source: {image: a}}");

    tenant.apply("lost", "{source: {image: a}, domains: [lost.test]}");

    assertThat(tenant.awaitReason("lost", AgentReason.ROUTE_NOT_ACCEPTED))
        .startsWith(
            "Gateway kube-system/public rejects the route for lost.test (NoMatchingListenerHostname).");
  }

  @Test
  void aChangedOrDeletedRouteIsRepairedAndAnUnchangedOneIsNotWritten() throws Exception {
    tenant.run("drift", "{source: {image: a}}");
    var spec = route("drift").get().getSpec();

    route("drift")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"hostnames\": [\"stolen.org\"], \"rules\": [{\"backendRefs\": []}]}}");
    eventually(() -> assertThat(route("drift").get().getSpec()).isEqualTo(spec));
    route("drift").delete();
    eventually(
        () -> assertThat(route("drift").get()).extracting(HTTPRoute::getSpec).isEqualTo(spec));

    var writes = Writes.unlimited();
    useGateway(writes);
    tenant.run("drift", "{source: {image: a}, scaling: {min: 2, max: 2}}");
    assertThat(writes.seen()).isNotEmpty().noneMatch(write -> write.contains("httproutes"));
  }

  @Test
  void switchingBackAndOverLeavesNoStaleRoutesAndMovesNoHost() throws Exception {
    var other = Tenant.withProject(api.client(), "moving");
    var withFrontend = "{source: {image: a}, frontend: {image: f}, domains: [%s.org]}";
    other.run("older", "{source: {image: a}}");
    Tenant.awaitNextSecond();
    other.run("newer", withFrontend.formatted("newer"));
    other.run("older", withFrontend.formatted("older"));
    var routes = api.client().resources(HTTPRoute.class).inNamespace(other.namespace());
    var ingresses = api.client().network().v1().ingresses().inNamespace(other.namespace());

    try {
      restart("ingress.gateway.name=", Map.of(), Writes.unlimited());
      eventually(() -> assertThat(routes.list().getItems()).isEmpty());
      assertThat(other.hosts("newer")).containsExactly("newer.moving.example.org", "newer.org");
      assertThat(other.hosts("newer-frontend")).contains("frontend.moving.example.org");
      assertThat(other.hosts("older-frontend")).doesNotContain("frontend.moving.example.org");
    } finally {
      useGateway(Writes.unlimited());
    }

    eventually(() -> assertThat(ingresses.list().getItems()).isEmpty());
    assertThat(routes.list().getItems()).hasSize(6);
    assertThat(routes.withName("newer-frontend").get().getSpec().getHostnames())
        .contains("frontend.moving.example.org");
  }

  @Test
  void theChartsOwnHostsAreRouted() throws Exception {
    serve(SYSTEM, "mandala-bridge", "http");
    serve(SYSTEM, "mandala-gateway", "http");
    serve(SYSTEM, "mandala-edge", "http");
    serve(SYSTEM, "mandala-registry", "registry");
    serve(SYSTEM, "mandala-token", "token");

    awaitAnswer("bridge.example.org", "/api/v1", "mandala-bridge");
    awaitAnswer("infer.example.org", "/v1/models", "mandala-gateway");
    awaitAnswer("example.org", "/spore/", "mandala-edge");
    awaitAnswer("registry.example.org", "/v2/", "mandala-registry");
    awaitAnswer("registry.example.org", "/token", "mandala-token");
    awaitNoRoute("infer.example.org", "/metrics");
  }

  @Test
  void aTenantWithEveryRightInItsNamespaceCannotWriteARoute() {
    api.client()
        .resource(
            """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: alice}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: alice}]
            """)
        .inNamespace(tenant.namespace())
        .create();
    tenant.run("own", "{source: {image: a}}");
    var route =
        """
        apiVersion: gateway.networking.k8s.io/v1
        kind: %s
        metadata: {name: %s}
        spec: {parentRefs: [{name: public, namespace: kube-system}], hostnames: [shop.other.example.org]}
        """;

    try (var alice = new KubernetesClientBuilder().withConfig(api.configAs("alice")).build()) {
      for (var yaml :
          List.of(
              route.formatted("HTTPRoute", "new"),
              route.formatted("HTTPRoute", "own"),
              route.formatted("GRPCRoute", "new"))) {
        var write = alice.resource(yaml).inNamespace(tenant.namespace()).dryRun();
        eventually(
            () ->
                assertThatThrownBy(() -> write.forceConflicts().serverSideApply())
                    .hasMessageContaining("the operator writes the routes of a project"));
      }
    }
  }

  private static void useGateway(Writes writes) throws Exception {
    restart(GATEWAY, Map.of("MANDALA_CONFIG_INGRESS_GATEWAY_NAME", "public"), writes);
  }

  /** As an upgrade does: applies the chart's rights and routes, and replaces the operator. */
  private static void restart(String value, Map<String, String> config, Writes writes)
      throws Exception {
    if (operator != null) {
      operator.close();
    }
    var values =
        "domain=example.org,crds.install=false,gateway.enabled=true,"
            + "tls.wildcard.secretName=agents,tls.wildcard.hosts={*.demo.example.org},";
    for (var object : Helm.objects("--set", values + value)) {
      if (CHART_KINDS.contains(object.path("kind").asText())
          || object.at("/metadata/name").asText().equals("mandala-routes")) {
        var resource =
            api.client()
                .getKubernetesSerialization()
                .convertValue(object, GenericKubernetesResource.class);
        api.client().resource(resource).inNamespace(SYSTEM).forceConflicts().serverSideApply();
      }
    }
    operator = TestOperator.start(api, folder, config, writes);
  }

  /** Puts a server behind a Service. Only the type FQDN allows a loopback address. */
  private static void serve(String namespace, String service, String portName) throws IOException {
    var backend = StubServer.start();
    backend.on("/", call -> respond(call, 200, service + " " + call.getRequestURI()));
    backends.add(backend);
    api.client()
        .resource(
            """
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: %s, labels: {kubernetes.io/service-name: %1$s}}
            addressType: FQDN
            endpoints: [{addresses: [127.0.0.1], conditions: {ready: true}}]
            ports: [{name: %s, port: %d}]
            """
                .formatted(service, portName, backend.port()))
        .inNamespace(namespace)
        .create();
  }

  private static void awaitAnswer(String host, String path, String service) {
    eventually(() -> assertThat(gateway.get(host, path)).endsWith("\n" + service + " " + path));
  }

  private static void awaitNoRoute(String host, String path) {
    eventually(() -> assertThat(gateway.get(host, path)).startsWith("HTTP/1.1 404"));
  }

  private static Resource<HTTPRoute> route(String name) {
    return api.client().resources(HTTPRoute.class).inNamespace(tenant.namespace()).withName(name);
  }

  private static List<String> routedHosts(String agent) {
    return api
        .client()
        .resources(HTTPRoute.class)
        .inNamespace(tenant.namespace())
        .withLabel(LabelKeys.AGENT, agent)
        .list()
        .getItems()
        .stream()
        .flatMap(route -> route.getSpec().getHostnames().stream())
        .toList();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
  }
}
