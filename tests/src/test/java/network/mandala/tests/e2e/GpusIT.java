package network.mandala.tests.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.runner.Runner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Two projects share two GPUs that the node advertises and does not have. Scheduler, quota, kubelet
 * and billing cannot tell the difference; the mock backend uses none.
 */
@Order(TestCluster.LONG_RUNNING)
@ResourceLock(TestCluster.GPUS)
class GpusIT {
  private static final String GPU = "nvidia.com/gpu";
  private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(10);

  /** Of the local cluster's billing; a sample counts for less than that. */
  private static final Duration WINDOW = Duration.ofSeconds(30);

  @RegisterExtension static final TestProject FIRST = new TestProject("gpu-first");
  @RegisterExtension static final TestProject SECOND = new TestProject("gpu-second");

  private static String node;

  @TempDir Path folder;

  /** The kubelet keeps a capacity that no device plugin owns, and makes it allocatable. */
  @BeforeAll
  static void theNodeAdvertisesTwoGpus() {
    node = TestCluster.client().nodes().list().getItems().getFirst().getMetadata().getName();
    patchNode("{\"capacity\": {\"%s\": \"2\"}}".formatted(GPU));
    TestCluster.await()
        .until(
            () ->
                TestCluster.client()
                    .nodes()
                    .withName(node)
                    .get()
                    .getStatus()
                    .getAllocatable()
                    .containsKey(GPU));
  }

  @AfterAll
  static void theNodeAdvertisesNone() {
    patchNode("{\"capacity\": {\"%1$s\": null}, \"allocatable\": {\"%1$s\": null}}".formatted(GPU));
  }

  @Test
  void gpusGoToOneProjectAtATimeAndOnlyTheirHolderPays() {
    // A webhook that is late admits it, and a second request would then change nothing.
    TestCluster.await()
        .untilAsserted(
            () -> {
              runner(FIRST, "mock").delete();
              assertThat(createRunner(FIRST, 2).failed()).contains("GPU", "quota");
            });
    assertThat(pods(FIRST, "mock")).isEmpty();
    mandala("project", "create", FIRST.name(), "--gpu", "2").ok();
    mandala("project", "create", SECOND.name(), "--gpu", "1").ok();

    createRunner(FIRST, 2).ok();
    awaitReason(FIRST, "mock", "Serving");
    assertThat(pods(FIRST, "mock"))
        .singleElement()
        .satisfies(pod -> assertThat(pod.getSpec().getNodeName()).isEqualTo(node));

    createRunner(SECOND, 1).ok();
    assertThat(awaitReason(SECOND, "mock", "Unschedulable"))
        .contains(GPU)
        .doesNotContain(FIRST.name());
    awaitWholeWindow(FIRST, 2, Instant.now());
    assertThat(gpuMillis(SECOND)).as("who waits pays for no GPU").isEmpty();

    mandala("runner", "delete", "mock", "--yes", "--project", FIRST.name()).ok();
    awaitReason(SECOND, "mock", "Serving");
    TestCluster.await().until(() -> pods(FIRST, "mock").isEmpty());
    var released = Instant.now().plus(WINDOW);
    awaitWholeWindow(SECOND, 1, released);

    assertThat(gpuMillis(FIRST).tailMap(released)).as("after the release").isEmpty();
    assertThat(Receipts.countVerified(FIRST)).isPositive();
  }

  /** The image has no vLLM, so the pod gets as far as starting it. */
  @Test
  void aPodOfVllmIsAdmittedAndGetsItsModel() throws IOException {
    var header = "{\"w\":{\"dtype\":\"F32\",\"shape\":[1],\"data_offsets\":[0,4]}}".getBytes(UTF_8);
    var weights = ByteBuffer.allocate(Long.BYTES + header.length + Float.BYTES);
    weights.order(ByteOrder.LITTLE_ENDIAN).putLong(header.length).put(header);
    Files.write(folder.resolve("model.safetensors"), weights.array());
    Files.writeString(folder.resolve("config.json"), "{\"model_type\": \"llama\"}");
    var source =
        mandala(
                "model",
                "push",
                folder.toString(),
                "--safetensors",
                "--name",
                "weights",
                "--project",
                FIRST.name())
            .ok();
    var manifest =
        """
        metadata: {name: vllm}
        spec:
          backend: vllm
          image: 10.43.0.20:5000/mandala/debian:1
          model: {id: weights, source: "%s"}
          resources: {cpu: 50m, memory: 128Mi}
        """
            .formatted(source);

    TestCluster.client()
        .resource(Serialization.unmarshal(manifest, Runner.class))
        .inNamespace(FIRST.namespace())
        .create();

    awaitReason(FIRST, "vllm", "CrashLooping");
    assertThat(pods(FIRST, "vllm").getFirst().getStatus().getInitContainerStatuses())
        .hasSize(2)
        .allSatisfy(copy -> assertThat(copy.getState().getTerminated().getExitCode()).isZero());
    mandala("runner", "delete", "vllm", "--yes", "--project", FIRST.name()).ok();
  }

  private static CommandLine.Result createRunner(TestProject project, int gpus) {
    return mandala(
        "runner",
        "create",
        "mock",
        "--project",
        project.name(),
        "--model-id",
        "mock",
        "--backend",
        "mock",
        "--cpu",
        "100m",
        "--memory",
        "256Mi",
        "--gpu",
        String.valueOf(gpus),
        "--no-wait");
  }

  /** The message of Ready, once it has this reason. */
  private static String awaitReason(TestProject project, String name, String reason) {
    var runner = runner(project, name);
    return TestCluster.await(runner::get, reason)
        .alias("%s is %s".formatted(name, reason))
        .until(
            () ->
                Optional.ofNullable(runner.get().getStatus())
                    .flatMap(status -> StatusConditions.find(status.conditions(), "Ready")),
            ready -> ready.map(Condition::getReason).equals(Optional.of(reason)))
        .orElseThrow()
        .getMessage();
  }

  private static Resource<Runner> runner(TestProject project, String name) {
    return TestCluster.client()
        .resources(Runner.class)
        .inNamespace(project.namespace())
        .withName(name);
  }

  private static List<Pod> pods(TestProject project, String runner) {
    return TestCluster.client()
        .pods()
        .inNamespace(project.namespace())
        .withLabel("mandala.network/runner", runner)
        .list()
        .getItems();
  }

  /** Waits until a window after that time is charged in full, and none is charged more. */
  private static void awaitWholeWindow(TestProject project, int gpus, Instant after) {
    long whole = gpus * WINDOW.toMillis();
    var windows =
        TestCluster.await()
            .pollInterval(BETWEEN_QUESTIONS)
            .alias("a window of %d GPUs".formatted(gpus))
            .until(
                () -> gpuMillis(project),
                charged -> charged.tailMap(after).values().stream().anyMatch(it -> it >= whole));
    assertThat(windows.values()).allSatisfy(it -> assertThat(it).isLessThanOrEqualTo(whole));
  }

  /** The GPU-milliseconds that a project paid for, by the start of their window. */
  private static NavigableMap<Instant, Long> gpuMillis(TestProject project) {
    var windows = new TreeMap<Instant, Long>();
    var receipts = mandala("ledger", "export", project.name()).ok();
    for (var line : receipts.lines().filter(it -> it.startsWith("{")).toList()) {
      var body = Serialization.unmarshal(line, JsonNode.class).path("body");
      for (var reading : body.path("readings")) {
        if (reading.path("item").asText().equals("gpu/" + GPU)
            && reading.path("msat").asLong() > 0) {
          windows.merge(
              Instant.parse(body.path("windowStart").asText()),
              reading.path("quantity").asLong(),
              Long::sum);
        }
      }
    }
    return windows;
  }

  private static void patchNode(String status) {
    TestCluster.client()
        .nodes()
        .withName(node)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": %s}".formatted(status));
  }
}
