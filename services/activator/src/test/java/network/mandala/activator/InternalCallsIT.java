package network.mandala.activator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mandala.activator.access.AgentDirectory.UnknownCaller;
import network.mandala.crds.agent.Access;
import network.mandala.crds.testing.ApiServer;
import network.mandala.proxy.Endpoint;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InternalCallsIT {

  @RegisterExtension static final ApiServer api = ApiServer.shared();

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String OBJECTS =
      """
      apiVersion: v1
      kind: Namespace
      metadata: {name: %1$s}
      ---
      apiVersion: coordination.k8s.io/v1
      kind: Lease
      metadata:
        name: api
        namespace: %1$s
        labels: {mandala.network/activity: "true"}
        annotations: {mandala.network/access: '{"project":"%1$s","access":"private","openPaths":[]}'}
      """;
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: shop, labels: {mandala.network/activity: "true"}}
      spec: {ports: [{port: 80}]}
      """;
  private static final String SLICE =
      """
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: api
        namespace: shop
        labels:
          mandala.network/activity: "true"
          mandala.network/pod-port: "3000"
          kubernetes.io/service-name: api
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      addressType: IPv4
      ports: [{name: port-9090, port: 9090}]
      endpoints: [{addresses: [10.42.0.9]}]
      """;
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        generateName: web-
        namespace: %s
        labels: {mandala.network/project: p, mandala.network/agent: web, mandala.network/component: %s}
      spec:
        containers: [{name: a, image: a}]
        hostAliases: [{ip: %s, hostnames: [back.end]}]
      """;

  private static String serviceAddress;
  @AutoClose private static SleepingAgentCache agents;

  @BeforeAll
  static void start() throws Exception {
    var client = api.client();
    List.of("shop", "blog")
        .forEach(
            it ->
                client
                    .resourceList(OBJECTS.formatted(it))
                    .items()
                    .forEach(item -> client.resource(item).create()));
    serviceAddress = ((Service) client.resource(SERVICE).create()).getSpec().getClusterIP();
    client.resource(SLICE).create();
    pod("shop", "agent", "10.42.0.1");
    pod("blog", "agent", "10.42.0.2");
    pod("shop", "agent, mandala.network/fork: 'true'", "10.42.0.3");
    pod("shop", "runner, mandala.network/sandbox: restricted", "10.42.0.4");
    pod("shop", "build", "10.42.0.5");
    agents = new SleepingAgentCache(client, Clock.systemUTC());
    agents.start(SOON);
  }

  @ParameterizedTest
  @CsvSource({
    "10.42.0.1, api, shop:80",
    "10.42.0.2, api, blog:80",
    "10.42.0.1, API:3000, shop:3000",
    "10.42.0.1, api.shop, shop:80",
    "10.42.0.1, api.shop.svc.cluster.local.:80, shop:80",
    "10.42.0.1, back.end:3000, shop:3000",
    "10.42.0.1, ADDRESS, shop:80",
    "10.42.0.2, ADDRESS, refused",
    "10.42.0.2, back.end, refused",
    "10.42.0.2, api.shop.svc, refused",
    "10.42.0.1, api.shop.example.org, refused",
    "10.42.0.1, blog/api, refused",
    "10.42.0.1, other, refused",
    "10.42.0.1, '', refused",
    "10.42.0.3, api, refused",
    "10.42.0.4, api, refused",
    "10.42.0.5, api, refused",
    "10.42.9.9, api, unknown caller"
  })
  void theSourceDecidesTheProject(String source, String host, String result) {
    assertThat(resolve(source, host.replace("ADDRESS", serviceAddress), Duration.ZERO))
        .isEqualTo(result);
  }

  @Test
  void aPodMayCallBeforeItsAddressIsReported() {
    var call =
        CompletableFuture.supplyAsync(
            () -> resolve("10.42.0.6", "api", SOON), Thread::startVirtualThread);

    pod("shop", "agent", "10.42.0.6");

    assertThat(call).succeedsWithin(SOON).isEqualTo("shop:80");
  }

  @Test
  void anAddressThatTwoPodsListIsNobodysUntilOneHasEnded() {
    var first = pod("shop", "agent", "10.42.0.7");
    awaitResult("10.42.0.7", "shop:80");

    var second = pod("blog", "agent", "10.42.0.7");
    awaitResult("10.42.0.7", "unknown caller");

    first.getStatus().setPhase("Failed");
    api.client().resource(first).updateStatus();
    awaitResult("10.42.0.7", "blog:80");

    api.client().resource(second).delete();
    awaitResult("10.42.0.7", "unknown caller");
  }

  @Test
  void aCallHasTheCallerThePolicyAndPodsThatAreNeverTheService() {
    var call =
        new InternalCalls(agents, SOON)
            .resolve(InetAddress.ofLiteral("10.42.0.1"), "api")
            .orElseThrow();

    assertThat(call.caller()).isEqualTo("agent:web");
    assertThat(call.agent().access().access()).isEqualTo(Access.PRIVATE);
    assertThat(agents.find("shop", "api")).containsSame(call.agent());
    assertThat(agents.readyPods(call.agent())).containsExactly(new Endpoint("10.42.0.9", 3000));
    assertThat(agents.readyPods(agents.find("blog", "api").orElseThrow())).isEmpty();
  }

  private static void awaitResult(String source, String result) {
    await().atMost(SOON).until(() -> resolve(source, "api", Duration.ZERO).equals(result));
  }

  private static String resolve(String source, String host, Duration wait) {
    try {
      return new InternalCalls(agents, SOON, wait)
          .resolve(InetAddress.ofLiteral(source), host)
          .map(call -> call.agent().namespace() + ":" + call.port())
          .orElse("refused");
    } catch (UnknownCaller _) {
      return "unknown caller";
    }
  }

  private static Pod pod(String namespace, String component, String address) {
    var pod =
        (Pod) api.client().resource(POD.formatted(namespace, component, serviceAddress)).create();
    pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Running")
            .withPodIP(address)
            .addNewPodIP(address)
            .build());
    return api.client().resource(pod).updateStatus();
  }
}
