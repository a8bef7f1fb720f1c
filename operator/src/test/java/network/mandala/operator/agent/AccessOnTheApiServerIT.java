package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.testing.ApiServer;
import network.mandala.operator.agent.observe.ActivatorAddress;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class AccessOnTheApiServerIT {

  @RegisterExtension static final ApiServer api = ApiServer.sharedWithControllers();

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final Map<String, String> INSTALLATION =
      Map.of(
          "MANDALA_CONFIG_ACTIVATOR_ENABLED", "true",
          "MANDALA_CONFIG_BRIDGE_URL", "https://bridge.example.org");
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: %s, namespace: %s}
      spec: {ports: [{port: 80}]}
      """;
  private static final String ACTIVATOR =
      SERVICE.formatted(ActivatorAddress.SERVICE, "mandala-system");
  private static final String ACTIVATOR_PODS =
      """
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: mandala-activator-pods
        namespace: mandala-system
        labels: {kubernetes.io/service-name: mandala-activator}
      addressType: IPv4
      ports: [{name: internal, port: 8086}]
      endpoints:
        - {addresses: [10.42.0.1], conditions: {ready: false, serving: true, terminating: true}}
        - {addresses: [%s], conditions: {ready: true, serving: true}}
      """;

  @TempDir private static Path folder;
  private static TestOperator operator;
  private static Tenant tenant;

  @BeforeAll
  static void start() {
    api.client()
        .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: mandala-system}")
        .serverSideApply();
    api.client().resource(ACTIVATOR).serverSideApply();
    api.client().resource(ACTIVATOR_PODS.formatted("10.42.0.2")).serverSideApply();
    operator = TestOperator.start(api, folder, INSTALLATION, Writes.unlimited());
    tenant = Tenant.withProject(api.client(), "access");
  }

  @AfterAll
  static void stop() {
    tenant.leave();
    operator.close();
    api.client().resource(ACTIVATOR_PODS.formatted("10.42.0.2")).delete();
    api.client().resource(ACTIVATOR).delete();
  }

  @Test
  void itClosesAndOpensWithTheSamePodsAndTheSameAddress() {
    tenant.run("chat", "{source: {image: a}}");
    var address = get(Service.class, "chat").getSpec().getClusterIP();

    tenant.run("chat", "{source: {image: a}, access: members}");

    assertThat(backend("chat")).isEqualTo("chat-door");
    assertThat(get(EndpointSlice.class, "chat-door").getPorts().getFirst().getPort())
        .isEqualTo(AgentActivity.ACCESS_PORT);
    assertThat(policy("chat")).contains("members");

    tenant.run("chat", "{source: {image: a}}");

    assertThat(policy("chat")).isNull();
    await()
        .atMost(SOON)
        .until(() -> backend("chat").equals("chat") && get(Lease.class, "chat") == null);
    assertThat(get(EndpointSlice.class, "chat-internal")).isNull();
    var service = get(Service.class, "chat");
    assertThat(service.getSpec().getClusterIP()).isEqualTo(address);
    assertThat(service.getSpec().getPorts())
        .allMatch(port -> port.getTargetPort().getValue().equals(8080));
    assertThat(service.getMetadata().getLabels()).doesNotContainKey(LabelKeys.POD_PORT);
    assertThat(tenant.get("chat").getStatus().releases()).hasSize(1);
  }

  @Test
  void aPriceAppliesWhileTheSpecCannotBeRolledOut() {
    tenant.run("stuck", "{source: {image: a}}");

    tenant.apply("stuck", "{source: {image: a}, release: r1, price: {satoshis: 7}}");

    tenant.awaitReason("stuck", AgentReason.RELEASE_NOT_FOUND);
    assertThat(backend("stuck")).isEqualTo("stuck-door");
    assertThat(policy("stuck")).contains("\"satoshis\":7");
  }

  @Test
  void aRouteThatCannotLeadToTheProxyIsDeleted() {
    tenant.run("taken", "{source: {image: a}}");
    api.client().resource(SERVICE.formatted("taken-door", tenant.namespace())).create();

    tenant.apply("taken", "{source: {image: a}, access: members}");

    tenant.awaitReason("taken", AgentReason.CLUSTER_REFUSED);
    assertThat(get(Ingress.class, "taken")).isNull();
    api.client().resource(tenant.get("taken")).delete();
  }

  @Test
  void callsOfAPrivateAgentFollowTheActivatorsPodsWhileItSleeps() {
    tenant.run(
        "api", "{source: {image: a}, access: private, scaling: {sleep: {afterIdleSeconds: 10}}}");
    tenant.awaitReason("api", AgentReason.SLEEPING);
    assertThat(get(Ingress.class, "api")).isNull();

    api.client().resource(ACTIVATOR_PODS.formatted("10.42.0.3")).serverSideApply();

    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(get(EndpointSlice.class, "api-internal").getEndpoints())
                    .map(endpoint -> endpoint.getAddresses())
                    .containsExactly(List.of("10.42.0.3")));
  }

  @Test
  void aSecondOperatorFindsNothingToWrite() {
    tenant.run(
        "still",
        "{source: {image: a}, ports: [3000, 9090], price: {satoshis: 1}, openPaths: [/a]}");
    tenant.awaitSettled("still", operator);
    var writes = Writes.unlimited();

    try (var second = TestOperator.start(api, folder, INSTALLATION, writes)) {
      second.awaitIdle("Agent");
    }

    assertThat(writes.seen().stream().filter(write -> write.contains("still"))).isEmpty();
  }

  private static String policy(String agent) {
    var lease = get(Lease.class, agent);
    return lease == null
        ? null
        : lease.getMetadata().getAnnotations().get(ObjectAnnotations.ACCESS);
  }

  private static String backend(String agent) {
    var rule = get(Ingress.class, agent).getSpec().getRules().getFirst();
    return rule.getHttp().getPaths().getFirst().getBackend().getService().getName();
  }

  private static <R extends HasMetadata> R get(Class<R> kind, String name) {
    return api.client().resources(kind).inNamespace(tenant.namespace()).withName(name).get();
  }
}
