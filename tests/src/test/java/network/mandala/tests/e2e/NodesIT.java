package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static network.mandala.tests.e2e.Nodes.kubectl;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes are drained, cut off, killed and added while visitors come and usage is charged. */
@Isolated("it moves and kills what all tests need")
@TestMethodOrder(OrderAnnotation.class)
class NodesIT {
  private static final int PER_SECOND = 10;
  private static final Duration LONGEST_ANSWER = Duration.ofSeconds(10);
  private static final String PROGRAM =
      """
      source: {image: 10.43.0.20:5000/mandala/node:1}
      command:
        - node
        - -e
        - |
          const server = require('node:http').createServer(
            (request, response) => setTimeout(() => response.end('here'), 20));
          server.listen(process.env.PORT);
          process.on('SIGTERM', () => server.close());
      healthCheck: {path: /, startupSeconds: 60}
      resources: {cpu: 20m, memory: 64Mi}
      scaling: {min: %1$d, max: %1$d}
      """;

  @RegisterExtension static final TestProject PROJECT = new TestProject("nodes");
  @RegisterExtension static final TestProject OTHER = new TestProject("other");

  private static final List<String> added = new ArrayList<>();
  private static String first;
  private static String second;
  private static String web;
  private static String shop;
  private static Instant began;

  @BeforeAll
  static void addTwoNodes() {
    first = Nodes.add();
    added.add(first);
    second = Nodes.add();
    added.add(second);
    Nodes.onlyOn(added, () -> web = run("web", 2));
    began = Instant.now();
  }

  @AfterAll
  static void removeThem() {
    for (var project : List.of(PROJECT, OTHER)) {
      kubectl("delete", "project", project.name(), "--wait=false", "--ignore-not-found");
    }
    for (var node : added) {
      Nodes.script("start", node);
      Nodes.script("connect", node);
      kubectl("cordon", node);
    }
    // A pod without a controller deletes each volume, and a drain refuses to evict such a pod.
    TestCluster.awaitVolumesDeleted(PROJECT.namespace()::equals);
    for (var node : added) {
      Nodes.drain(node);
      Nodes.script("remove", node);
    }
    TestCluster.awaitDeployment("mandala-operator");
    TestCluster.awaitDeployment("mandala-billing");
  }

  @Test
  @Order(1)
  void policiesHoldBetweenNodes() {
    assertThat(nodesOf("web")).as("two pods are spread").containsExactlyInAnyOrderElementsOf(added);
    var target = "connect?port=8080&host=" + podOn("web", second).getStatus().getPodIP();

    Nodes.onlyOn(
        List.of(first),
        () -> {
          var own = push(PROJECT, Sources.test("prober"));
          var stranger = push(OTHER, Sources.test("prober"));

          assertThat(Web.get(own + target).body()).isEqualTo("open");
          assertThat(Web.get(stranger + target).body()).isEqualTo("shut");
          for (var node : TestCluster.client().nodes().list().getItems()) {
            var kubelet = node.getStatus().getAddresses().getFirst().getAddress();
            assertThat(Web.get(stranger + "connect?port=10250&host=" + kubelet).body())
                .as("the kubelet of " + node.getMetadata().getName())
                .isEqualTo("shut");
          }
        });
    PROJECT.agent("prober").delete();
    OTHER.agent("prober").delete();
  }

  @Test
  @Order(2)
  void anAgentWithTwoPodsLosesNoRequestInADrain() {
    TestCluster.operatorPods().forEach(pod -> Nodes.move(pod, first));
    Load.Result result;
    try (var load = Load.on(web, PER_SECOND)) {
      awaitAnswers(load);
      var start = Instant.now();
      Nodes.onlyOn(List.of("local"), () -> Nodes.drain(first));
      report("a drain took", start);
      TestCluster.await().until(() -> nodesOf("web").size() == 2);
      awaitAnswers(load);
      result = load.stop();
    }

    assertThat(result.failures()).isEmpty();
    assertThat(nodesOf("web")).containsExactlyInAnyOrder("local", second);
    TestCluster.awaitDeployment("mandala-operator");
  }

  @Test
  @Order(3)
  void othersTakeOverFromANodeThatIsCutOff() {
    var operators = TestCluster.operatorPods();
    operators.forEach(pod -> Nodes.move(pod, pod.equals(operators.getFirst()) ? second : "local"));
    TestCluster.await().until(() -> leader().getSpec().getNodeName().equals(second));
    Nodes.move(billing(), second);

    try (var load = Load.on(web, PER_SECOND, LONGEST_ANSWER)) {
      awaitAnswers(load);
      Nodes.script("cut", second);
      var start = Instant.now();
      TestCluster.await().until(() -> !leader().getSpec().getNodeName().equals(second));
      report("cut off: another operator leads after", start);
      Nodes.awaitReady(second, false);
      report("cut off: the node is not ready after", start);
      // The first one goes on behind the cut, and still runs when the link is back.
      TestCluster.client().pods().resource(billing()).withGracePeriod(0).delete();
      Nodes.onlyOn(List.of("local"), () -> Web.awaitWords(run("meanwhile", 1), "here"));
      reportLosses("cut off", load);
      assertLosesNothingNow();
    } finally {
      Nodes.script("connect", second);
    }

    var start = Instant.now();
    Nodes.awaitReady(second, true);
    TestCluster.await().until(() -> nodesOf("web").size() == 2);
    report("connected: its pod is ready after", start);
    TestCluster.awaitDeployment("mandala-operator");
    PROJECT.agent("meanwhile").delete();
  }

  @Test
  @Order(4)
  void aKilledNodesPodsAreReplacedAndItsDataReturnsWithIt(@TempDir Path folder) throws IOException {
    Sources.shop(folder, "'agent': {}, 'databases': {'redis': true}");
    Nodes.onlyOn(List.of(second), () -> shop = push(PROJECT, folder));
    Web.awaitWords(shop + "redis/write/saved", "saved");

    try (var load = Load.on(web, PER_SECOND, LONGEST_ANSWER)) {
      awaitAnswers(load);
      var copy = mandala("database", "backup", "shop", "redis", "-p", PROJECT.name()).ok();
      Nodes.script("kill", second);
      var start = Instant.now();
      Nodes.awaitReady(second, false);
      report("killed: the node is not ready after", start);
      TestCluster.await()
          .untilAsserted(
              () ->
                  assertThat(PROJECT.condition("shop", "DatabasesReady").getMessage())
                      .contains(second));

      start = Instant.now();
      kubectl("taint", "node", second, Nodes.OUT_OF_SERVICE);
      TestCluster.await().until(() -> nodesOf("web").size() == 2);
      report("out of service: its pod is replaced after", start);
      reportLosses("killed", load);
      assertLosesNothingNow();

      start = Instant.now();
      Nodes.script("start", second);
      kubectl("taint", "node", second, Nodes.OUT_OF_SERVICE + "-");
      Web.awaitWords(shop + "redis/read", "saved");
      report("started again: its database answers after", start);

      Web.awaitWords(shop + "redis/write/later", "later");
      mandala("database", "restore", "shop", "redis", "--from", copy, "-p", PROJECT.name()).ok();
      assertThat(Web.awaitWords(shop + "redis/read", "saved")).isEqualTo("saved");
    }
  }

  @Test
  @Order(5)
  void anAddedNodeRunsAgentsWhoseUsageIsCharged() {
    try (var load = Load.on(web, PER_SECOND)) {
      var third = Nodes.add();
      added.add(third);
      var start = Instant.now();
      Nodes.onlyOn(
          List.of(third),
          () -> {
            OTHER.apply("late", PROGRAM.formatted(1));
            OTHER.awaitReason("late", "Ready", "Running");
          });

      assertThat(Web.get(OTHER.agent("late").get().getStatus().url()).body()).isEqualTo("here");
      assertThat(load.stop().failures()).isEmpty();
      awaitMemoryChargedAfter(OTHER, start);
    }
  }

  @Test
  @Order(6)
  void eachWindowWasChargedOnce() {
    var charged = Receipts.itemsWithWindows(PROJECT);
    // Memory waits for the scrapes of a lost node until it is written off.
    var windows = windowsOf("cpu", PROJECT).stream().filter(began::isBefore).sorted().toList();

    assertThat(charged).doesNotHaveDuplicates();
    assertThat(windows).hasSizeGreaterThan(5);
    assertThat(Duration.between(windows.getFirst(), windows.getLast()))
        .as("no window of 30 seconds is left out")
        .isEqualTo(Duration.ofSeconds(30L * (windows.size() - 1)));
    assertThat(Receipts.countVerified(PROJECT)).isPositive();
    mandala("ledger", "audit").ok();
  }

  private static void awaitMemoryChargedAfter(TestProject project, Instant time) {
    TestCluster.await()
        .pollInterval(Duration.ofSeconds(5))
        .until(() -> windowsOf("memory", project).stream().anyMatch(time::isBefore));
  }

  private static List<Instant> windowsOf(String meter, TestProject project) {
    return Receipts.itemsWithWindows(project).stream()
        .filter(item -> item.startsWith(meter + " at "))
        .map(item -> Instant.parse(item.substring((meter + " at ").length())))
        .toList();
  }

  private static void assertLosesNothingNow() {
    try (var load = Load.on(web, PER_SECOND)) {
      awaitAnswers(load);
      assertThat(load.stop().failures()).isEmpty();
    }
  }

  private static void awaitAnswers(Load load) {
    int wanted = load.answersWith("here") + 2 * PER_SECOND;
    TestCluster.await().until(() -> load.answersWith("here") >= wanted);
  }

  private static void reportLosses(String failure, Load load) {
    var result = load.stop();
    System.out.printf(
        "%s: %d of %d requests failed, at %d a second%n",
        failure, result.failures().size(), result.sent(), PER_SECOND);
  }

  private static void report(String what, Instant start) {
    System.out.printf("%s %d s%n", what, Duration.between(start, Instant.now()).toSeconds());
  }

  /** Returns the URL. */
  private static String run(String agent, int pods) {
    PROJECT.apply(agent, PROGRAM.formatted(pods));
    PROJECT.awaitReason(agent, "Ready", "Running");
    TestCluster.await().until(() -> nodesOf(agent).size() == pods);
    return PROJECT.agent(agent).get().getStatus().url();
  }

  private static String push(TestProject project, Path folder) {
    return mandala("agent", "push", folder.toString(), "--project", project.name()).ok();
  }

  /** One name for each pod that serves. */
  private static List<String> nodesOf(String agent) {
    return PROJECT.pods(agent).stream()
        .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
        .map(pod -> pod.getSpec().getNodeName())
        .toList();
  }

  private static Pod podOn(String agent, String node) {
    return PROJECT.pods(agent).stream()
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .findFirst()
        .orElseThrow();
  }

  private static Pod billing() {
    return TestCluster.systemPods("billing").getFirst();
  }

  private static Pod leader() {
    var lease =
        TestCluster.client().leases().inNamespace(TestCluster.SYSTEM).withName("mandala-operator");
    return TestCluster.await()
        .until(
            () ->
                TestCluster.operatorPods().stream()
                    .filter(
                        pod ->
                            String.valueOf(lease.get().getSpec().getHolderIdentity())
                                .startsWith(pod.getMetadata().getName()))
                    .findFirst(),
            found -> found.isPresent())
        .orElseThrow();
  }
}
