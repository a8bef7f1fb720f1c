package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Map;
import network.mandala.crds.project.Project;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** How many pods an agent has, when it has none, and what a GPU needs. */
@TestMethodOrder(OrderAnnotation.class)
@ResourceLock(TestCluster.GPUS)
class ScalingIT {
  private static final String GPU = "nvidia.com/gpu";

  private static final String PROGRAM =
      """
      source: {image: 10.43.0.20:5000/mandala/node:1}
      command:
        - node
        - -e
        - |
          require('node:http')
            .createServer((request, response) => response.end(process.env.WORDS))
            .listen(process.env.PORT);
      healthCheck: {path: /, startupSeconds: 60}
      resources: {cpu: 100m, memory: 64Mi%s}
      env: {WORDS: %s}
      scaling: {%s}
      """;

  @RegisterExtension static final TestProject PROJECT = new TestProject("scaling");

  @AfterAll
  static void takeTheGpuAway() {
    setGpus("null");
  }

  @Test
  @Order(1)
  void severalPodsAreNotTakenAtOnce() {
    PROJECT.apply("busy", program("new", "min: 2, max: 2"));
    TestCluster.await()
        .until(
            () -> {
              var budget =
                  TestCluster.client()
                      .policy()
                      .v1()
                      .podDisruptionBudget()
                      .inNamespace(PROJECT.namespace())
                      .withName("busy")
                      .get();
              return budget != null
                  && budget.getStatus() != null
                  && Integer.valueOf(2).equals(budget.getStatus().getCurrentHealthy())
                  && Integer.valueOf(1).equals(budget.getStatus().getDisruptionsAllowed());
            });

    // A client that tries again would be let through as soon as another pod is there.
    var once =
        new ConfigBuilder(TestCluster.client().getConfiguration())
            .withRequestRetryBackoffLimit(0)
            .build();
    try (var client = new KubernetesClientBuilder().withConfig(once).build()) {
      var taken =
          PROJECT.pods("busy").stream().map(pod -> client.pods().resource(pod).evict()).toList();

      assertThat(taken).containsExactly(true, false);
    }
  }

  @Test
  @Order(2)
  void aGpuIsWaitedForInWordsAndUsedWhenItIsThere() {
    PROJECT.applyUnchecked("clever", PROGRAM.formatted(", gpu: 1", "seen", "max: 1"));
    assertThat(PROJECT.awaitReason("clever", "Ready", "QuotaExceeded").getMessage()).contains(GPU);

    TestCluster.client()
        .resources(Project.class)
        .withName(PROJECT.name())
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"quota\":{\"gpu\":\"1\"}}}");
    assertThat(PROJECT.awaitReason("clever", "Ready", "Unschedulable").getMessage())
        .contains("Insufficient nvidia.com/gpu");

    setGpus("\"1\"");
    PROJECT.awaitReason("clever", "Ready", "Running");
    var pod = PROJECT.pods("clever").getFirst();
    assertThat(pod.getSpec().getContainers().getFirst().getResources().getLimits())
        .containsKey(GPU);
    Web.awaitWords(PROJECT.agent("clever").get().getStatus().url(), "seen");
  }

  @Test
  @Order(3)
  void anAgentThatNobodyAsksSleepsAndTheNextRequestsWaitUntilItIsAwake() {
    PROJECT.apply("sleepy", program("awake", "sleep: {afterIdleSeconds: 10}"));
    // Not the reason Running: it lasts ten seconds only.
    TestCluster.await(PROJECT.agent("sleepy")::get)
        .until(
            () -> PROJECT.condition("sleepy", "Ready"),
            ready -> ready != null && ready.getStatus().equals("True"));
    var url = PROJECT.agent("sleepy").get().getStatus().url();
    Web.awaitWords(url, "awake");

    assertThat(PROJECT.awaitReason("sleepy", "Ready", "Sleeping").getStatus()).isEqualTo("True");
    TestCluster.await().until(() -> PROJECT.pods("sleepy").isEmpty());

    Load.Result result;
    try (var load = Load.on(url, 3, Duration.ofMinutes(1))) {
      TestCluster.await().until(() -> load.answersWith("awake") > 6);
      PROJECT.awaitReason("sleepy", "Ready", "Running");
      result = load.stop();
    }
    assertThat(result.failures()).isEmpty();
    assertThat(result.answers()).containsExactly(Map.entry("awake", result.sent()));
  }

  @Test
  @Order(4)
  void theActivatorCannotWriteIntoTheLeasesOfOthers() {
    var config = new ConfigBuilder(TestCluster.client().getConfiguration()).build();
    config.setImpersonateUsername("system:serviceaccount:mandala-system:mandala-activator");
    try (var activator = new KubernetesClientBuilder().withConfig(config).build()) {
      var report = "{\"spec\":{\"renewTime\":\"2026-01-01T00:00:00.000000Z\"}}";
      var leader = activator.leases().inNamespace(TestCluster.SYSTEM).withName("mandala-operator");
      assertThat(leader.get()).isNotNull();

      assertThatThrownBy(() -> leader.patch(PatchContext.of(PatchType.JSON_MERGE), report))
          .hasMessageContaining("ValidatingAdmissionPolicy 'mandala-activator'");

      var ours = activator.leases().inNamespace(PROJECT.namespace()).withName("sleepy");
      assertThatThrownBy(
              () ->
                  ours.patch(
                      PatchContext.of(PatchType.JSON_MERGE),
                      "{\"metadata\":{\"annotations\":{\"mandala.network/hosts\":\"evil.example\"}}}"))
          .hasMessageContaining("ValidatingAdmissionPolicy 'mandala-activator'");
      assertThat(ours.patch(PatchContext.of(PatchType.JSON_MERGE), report)).isNotNull();
    }
  }

  private static String program(String words, String scaling) {
    return PROGRAM.formatted("", words, scaling);
  }

  /** What a device plugin announces; there is no device behind it. */
  private static void setGpus(String number) {
    var nodes = TestCluster.client().nodes();
    var node = nodes.list().getItems().getFirst().getMetadata().getName();
    nodes
        .withName(node)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"capacity\":{\"%s\":%s},\"allocatable\":{\"%s\":%s}}}"
                .formatted(GPU, number, GPU, number));
  }
}
