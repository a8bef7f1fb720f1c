package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static network.mandala.tests.e2e.CommandLine.mandalaProcess;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.node.v1.RuntimeClass;
import io.fabric8.kubernetes.api.model.node.v1.RuntimeClassBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.crds.project.Project;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A project whose pods and builds run under gVisor. The cluster needs the handler runsc. */
class GvisorIT {
  private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(5);
  private static final long LEAST_BYTES_OF_NODE_JS = 20L << 20;
  private static final String SHOP =
      "'agent': {}, 'storage': {'enabled': true, 'size': '1Gi'}, 'databases': {'redis': true}";

  @RegisterExtension static final TestProject PROJECT = new TestProject("sandboxed");
  @RegisterExtension static final TestProject NEIGHBOR = new TestProject("unsandboxed");

  private static final RuntimeClass GVISOR =
      new RuntimeClassBuilder()
          .withNewMetadata()
          .withName(PROJECT.name())
          .endMetadata()
          .withHandler("runsc")
          .build();

  private static String shop;

  @BeforeAll
  static void pushIntoTheSandbox(@TempDir Path folder) throws IOException {
    TestCluster.client().resource(GVISOR).create();
    TestCluster.client()
        .resources(Project.class)
        .withName(PROJECT.name())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"isolation\": {\"runtimeClassName\": \"%s\"}}}"
                .formatted(GVISOR.getMetadata().getName()));
    shop = push(PROJECT, "shop", Sources.shop(folder, SHOP));
  }

  @AfterAll
  static void deleteTheRuntimeClass() {
    TestCluster.client().resource(GVISOR).delete();
  }

  @Test
  void theAgentSeesTheKernelOfGvisor() {
    var kernel =
        mandalaProcess("agent", "exec", "shop", "-p", PROJECT.name(), "--", "cat", "/proc/version");

    assertThat(kernel.ok()).contains("gvisor");
    assertThat(PROJECT.pods("shop"))
        .extracting(pod -> pod.getSpec().getRuntimeClassName())
        .containsOnly(GVISOR.getMetadata().getName());
  }

  @Test
  void itsVolumeAndItsRedisOutliveTheirPods() {
    Web.awaitWords(shop + "note/write/noted", "noted");
    Web.awaitWords(shop + "redis/write/stored", "stored");
    var before = uids(PROJECT.pods("shop"));

    PROJECT.pods("shop").forEach(pod -> TestCluster.client().resource(pod).delete());

    TestCluster.await()
        .untilAsserted(() -> assertThat(uids(PROJECT.pods("shop"))).noneMatch(before::contains));
    Web.awaitWords(shop + "note/read", "noted");
    Web.awaitWords(shop + "redis/read", "stored");
  }

  @Test
  void itReachesItsOwnProjectAndNoOther() {
    var inside = push(PROJECT, "prober", Sources.test("prober"));
    var outside = push(NEIGHBOR, "prober", Sources.test("prober"));

    Web.awaitWords(inside + connectTo(PROJECT, "shop"), "open");
    Web.awaitWords(outside + connectTo(NEIGHBOR, "prober"), "open");
    assertThat(Web.get(inside + connectTo(NEIGHBOR, "prober")).body()).isIn("shut", "refused");
    assertThat(Web.get(outside + connectTo(PROJECT, "shop")).body()).isIn("shut", "refused");
  }

  @Test
  void itsUseIsBilled() {
    TestCluster.await()
        .pollInterval(BETWEEN_QUESTIONS)
        .untilAsserted(() -> assertThat(billedItems()).contains("cpu", "memory", "network"));
  }

  @Test
  void itsUseIsShown() {
    TestCluster.await()
        .pollInterval(BETWEEN_QUESTIONS)
        .until(
            () -> mandala("agent", "metrics", "shop", "-p", PROJECT.name(), "-o", "json").json(),
            metrics ->
                metrics.hasNonNull("cpuMillicores")
                    && metrics.path("memoryBytes").asLong() > LEAST_BYTES_OF_NODE_JS);
  }

  private static List<String> billedItems() {
    return Receipts.bodies(PROJECT).stream()
        .flatMap(body -> body.path("readings").valueStream())
        .filter(reading -> reading.path("quantity").asDouble() > 0)
        .map(reading -> reading.path("item").asText())
        .toList();
  }

  private static String push(TestProject project, String agent, Path source) {
    return mandala("agent", "push", source.toString(), "-p", project.name(), "--name", agent).ok();
  }

  private static String connectTo(TestProject project, String agent) {
    return "connect?port=80&host=%s.%s.svc.cluster.local".formatted(agent, project.namespace());
  }

  private static List<String> uids(List<Pod> pods) {
    return pods.stream().map(pod -> pod.getMetadata().getUid()).toList();
  }
}
