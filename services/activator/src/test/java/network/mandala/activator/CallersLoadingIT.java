package network.mandala.activator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import network.mandala.activator.access.AgentDirectory.UnknownCaller;
import network.mandala.crds.testing.ApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The activator starts before there is a protected agent, so it loads the callers later. */
class CallersLoadingIT {

  /** The shared server has the protected agents of other tests. */
  @RegisterExtension static final ApiServer api = ApiServer.alone();

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final InetAddress SOURCE = InetAddress.ofLiteral("10.42.0.1");
  private static final String PUBLIC_LEASE =
      """
      apiVersion: coordination.k8s.io/v1
      kind: Lease
      metadata:
        name: api
        namespace: default
        labels: {mandala.network/activity: "true"}
      """;
  private static final String PRIVATE_LEASE =
      PUBLIC_LEASE
          + """
            annotations: {mandala.network/access: '{"project":"p","access":"private","openPaths":[]}'}
          """;
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: default, labels: {mandala.network/activity: "true"}}
      spec: {ports: [{port: 80}]}
      """;
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        namespace: default
        labels: {mandala.network/project: p, mandala.network/agent: web, mandala.network/component: agent}
      spec: {containers: [{name: a, image: a}]}
      """;
  private static final String ROLE =
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: activator}
      rules: [{apiGroups: ["*"], resources: [%s], verbs: [list, watch]}]
      """;
  private static final String BINDING =
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: activator}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: activator}
      subjects: [{kind: User, name: activator}]
      """;

  private static String serviceAddress;

  @BeforeAll
  static void createAPodAndAService() {
    serviceAddress = ((Service) api.client().resource(SERVICE).create()).getSpec().getClusterIP();
    var pod = (Pod) api.client().resource(POD).create();
    pod.setStatus(new PodStatusBuilder().addNewPodIP(SOURCE.getHostAddress()).build());
    api.client().resource(pod).updateStatus();
  }

  @AfterEach
  void deleteTheLease() {
    api.client().resource(PUBLIC_LEASE).delete();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFirstProtectedAgentLoadsTheCallersBeforeAnyCall(boolean wasPublic) throws Exception {
    if (wasPublic) {
      apply(PUBLIC_LEASE);
    }
    try (var agents = new SleepingAgentCache(api.client(), Clock.systemUTC())) {
      agents.start(SOON);

      apply(PRIVATE_LEASE);

      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(agents.callers().findService("default", serviceAddress))
                      .contains("api"));
    }
  }

  @Test
  void aCacheThatStartsWhileTheApiServerIsAwayWaitsForIt() throws Exception {
    var impatient = new ConfigBuilder(api.config()).withRequestRetryBackoffLimit(0).build();
    try (var client = new KubernetesClientBuilder().withConfig(impatient).build();
        var agents = new SleepingAgentCache(client, Clock.systemUTC())) {
      var starting =
          new FutureTask<>(
              () -> {
                agents.start(SOON);
                return agents.isSynced();
              });
      api.stop();
      Thread.startVirtualThread(starting);
      api.start();

      assertThat(starting.get(2, TimeUnit.MINUTES)).isTrue();
    }
  }

  /** A missing permission keeps the pods from loading until the test grants it. */
  @Test
  void aCallWaitsWhileThePodsAreLoading() throws Exception {
    apply(ROLE.formatted("leases, endpointslices, services"));
    apply(BINDING);
    try (var client = new KubernetesClientBuilder().withConfig(api.configAs("activator")).build();
        var agents = new SleepingAgentCache(client, Clock.systemUTC())) {
      await()
          .atMost(SOON)
          .ignoreExceptions()
          .untilAsserted(() -> client.leases().inAnyNamespace().list());
      agents.start(SOON);
      apply(PRIVATE_LEASE);
      await().atMost(SOON).until(() -> agents.find("default", "api").isPresent());
      var longWait = new InternalCalls(agents, SOON, Duration.ZERO);
      var shortWait = new InternalCalls(agents, Duration.ofSeconds(1), Duration.ZERO);

      var call =
          CompletableFuture.supplyAsync(
              () -> longWait.resolve(SOURCE, "api").orElseThrow().caller(),
              Thread::startVirtualThread);
      assertThatThrownBy(() -> shortWait.resolve(SOURCE, "api")).isInstanceOf(UnknownCaller.class);
      apply(ROLE.formatted("leases, endpointslices, services, pods"));

      assertThat(call).succeedsWithin(SOON).isEqualTo("agent:web");
    }
  }

  private static void apply(String manifest) {
    api.client().resource(manifest).serverSideApply();
  }
}
