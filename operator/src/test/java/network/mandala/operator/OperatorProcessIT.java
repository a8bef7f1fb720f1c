package network.mandala.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.fixtures.Clocks;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The process as a whole: who leads, what it says about itself, what it survives. */
class OperatorProcessIT {

  @RegisterExtension static final ApiServer api = ApiServer.alone();

  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Map<String, String> REPLICATED =
      Map.of(
          "MANDALA_CONFIG_LEADER_ELECTION_ENABLED", "true",
          "MANDALA_CONFIG_LEADER_ELECTION_NAMESPACE", "mandala-system");

  @TempDir private static Path folder;
  private final AtomicLong skipped = new AtomicLong();
  private final Clock clock = Clocks.of(() -> Instant.now().plusSeconds(skipped.get()));
  private KubernetesClient client;

  @BeforeEach
  void prepare() {
    client = api.client();
    TestOperator.grantRights(api);
  }

  @Test
  void theStandInIsReadyAndTakesOverAtOnce() throws Exception {
    var first = TestOperator.start(api, folder, REPLICATED, Writes.unlimited());
    try (var second = TestOperator.start(api, folder, REPLICATED, Writes.unlimited())) {
      await().atMost(SOON).until(() -> first.metric("mandala_leader") == 1);
      assertThat(second.metric("mandala_leader")).isZero();
      assertThat(second.get("/readyz").statusCode()).isEqualTo(200);
      assertThat(second.get("/healthz").statusCode()).isEqualTo(200);
      create("before");
      awaitReady("before");
      createAgent("before", "inherited");
      // It knows the projects too: tokens are answered by every replica.
      assertThat(tokenStatus(second, "before")).isEqualTo(200);
      assertThat(tokenStatus(second, "never-was")).isEqualTo(401);

      var leader = leaseHolder();
      first.close();
      assertThat(leaseHolder())
          .as("the Lease is released, not left to expire")
          .isNotEqualTo(leader);
      await().atMost(SOON).until(() -> second.metric("mandala_leader") == 1);

      create("after");
      awaitReady("after");
      await()
          .atMost(SOON)
          .until(
              () ->
                  second.metric("mandala_reconcile_seconds_count{kind=\"Agent\",result=\"ok\"")
                      > 0);
    } finally {
      first.close();
    }
  }

  @Test
  void theLeaderOutlastsAnOutageOfTheApiServerAndTheStandbyLeavesItTheLease() {
    try (var first = replica(Writes.unlimited())) {
      awaitLeading(first);
      var leader = leaseHolder();
      try (var second = replica(Writes.unlimited())) {
        api.stop();
        try {
          skipped.addAndGet(600);
          assertThat(first.metric("mandala_leader")).isZero();
          assertThat(first.get("/readyz").statusCode()).isEqualTo(200);
        } finally {
          api.start();
        }
        client = api.client();

        create("resumed");
        awaitReady("resumed");
        assertThat(leaseHolder()).isEqualTo(leader);
        assertThat(List.of(first, second)).noneMatch(TestOperator::hasExited);
      }
    }
  }

  @Test
  void aLeaderThatCannotRenewDoesNothingAndExitsOnlyOnceAnotherLeads() {
    var stall = new AtomicReference<>(CompletableFuture.<Void>completedFuture(null));
    var stalled = new AtomicBoolean();
    var writes =
        Writes.heldBy(
            path -> {
              if (path.endsWith("/leases/mandala-operator")) {
                stalled.set(!stall.get().isDone());
                stall.get().join();
              }
            });
    try (var first = replica(writes)) {
      try {
        awaitLeading(first);
        stall.set(new CompletableFuture<>());
        await().atMost(SOON).untilTrue(stalled);
        skipped.addAndGet(60);
        create("meanwhile");

        try (var second = replica(Writes.unlimited())) {
          awaitLeading(second);
          awaitReady("meanwhile");
          assertThat(first.hasExited()).isFalse();
          stall.get().complete(null);

          await().atMost(SOON).until(first::hasExited);
          assertThat(writes.withReads()).noneMatch(request -> request.contains("meanwhile"));
        }
      } finally {
        stall.get().complete(null);
      }
    }
  }

  @Test
  void anOverdueLeaseStopsWritesThatAreAlreadyDecided() {
    var fence = new LeaseFence(new OperatorConfig.LeaderElection(true, "a", "default"), clock);
    try (var fenced =
        new KubernetesClientBuilder()
            .withConfig(new ConfigBuilder(api.config()).withRequestRetryBackoffLimit(2).build())
            .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("fence", fence))
            .build()) {
      var namespace = fenced.resource(TestResources.namespace("fenced"));
      fence.openUntil(clock.instant());

      assertThatThrownBy(namespace::create).isInstanceOf(KubernetesClientException.class);
      assertThat(namespace.get()).isNull();

      fence.openUntil(Instant.MAX);
      assertThat(namespace.create()).isNotNull();
    }
  }

  @Test
  void theCanaryIsTouchedAndAnswered() {
    var settings =
        Map.of("MANDALA_CONFIG_CANARY_ENABLED", "true", "MANDALA_CONFIG_CANARY_INTERVAL", "300ms");
    try (var operator = TestOperator.start(api, folder, settings, Writes.unlimited())) {
      await().atMost(SOON).until(() -> canaryGeneration() > 2);
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> {
                var canary = get("mandala-canary");
                assertThat(StatusConditions.isTrue(canary.getStatus().conditions(), "Ready"))
                    .isTrue();
                assertThat(operator.metric("mandala_canary_lag_seconds")).isPositive();
              });
      assertThat(operator.get("/healthz").statusCode()).isEqualTo(200);
      assertThat(client.namespaces().withName("mandala-project-mandala-canary").get()).isNull();
    }
  }

  @Test
  void agentsOfOneProjectThatHangHoldUpNeitherAnotherProjectNorTheCanary() {
    var settings =
        Map.of(
            "MANDALA_CONFIG_RECONCILE_THREADS", "2",
            "MANDALA_CONFIG_CANARY_ENABLED", "true",
            "MANDALA_CONFIG_CANARY_INTERVAL", "300ms");
    var released = new CompletableFuture<Void>();
    var writes =
        Writes.heldBy(
            path -> {
              if (path.contains("/mandala-project-burst/agents/")) {
                released.join();
              }
            });
    try (var operator = TestOperator.start(api, folder, settings, writes)) {
      try {
        List.of("burst", "quiet").forEach(this::create);
        List.of("burst", "quiet").forEach(this::awaitReady);
        List.of("a", "b", "c").forEach(name -> createAgent("burst", name));

        createAgent("quiet", "small");

        var deployments = client.apps().deployments().inNamespace("mandala-project-quiet");
        await().atMost(SOON).until(() -> deployments.withName("small").get() != null);
        long touched = canaryGeneration();
        await()
            .atMost(SOON)
            .until(() -> get("mandala-canary").getStatus().observedGeneration() > touched);
        assertThat(operator.metric("mandala_reconcile_queued{kind=\"Agent\""))
            .isGreaterThanOrEqualTo(2);
      } finally {
        released.complete(null);
      }
    }
  }

  @Test
  void metricsSpeakOfKindsAndNeverOfResources() throws Exception {
    try (var operator = TestOperator.start(api, folder, Map.of(), Writes.unlimited())) {
      create("secretive");
      awaitReady("secretive");
      await()
          .atMost(SOON)
          .until(
              () ->
                  operator.metric("mandala_reconcile_seconds_count{kind=\"Project\",result=\"ok\"")
                      > 0);

      var metrics =
          await()
              .atMost(SOON)
              .until(
                  () -> operator.get("/metrics").body(),
                  body -> body.contains("mandala_reconcile_queued{kind=\"Project\"} 0"));

      assertThat(metrics)
          .contains("mandala_resources_stale{kind=\"Project\"} 0")
          .contains("mandala_child_writes_total{kind=\"Namespace\",operation=\"create\"}")
          .contains("mandala_registry_tokens_total{result=\"refused\"} 0")
          .doesNotContain("secretive");
      var page = Files.readString(Path.of("..", "docs", "reference", "metrics.md"));
      assertThat(metrics.lines().filter(line -> line.startsWith("# TYPE ")))
          .allSatisfy(line -> assertThat(page).contains("`" + series(line) + "`"));
    }
  }

  @Test
  void anApiServerThatWasAwayIsNoReasonToEnd() {
    try (var operator = TestOperator.start(api, folder, Map.of(), Writes.unlimited())) {
      create("earlier");
      awaitReady("earlier");

      api.stop();
      try {
        // Tokens are answered without it, so this replica must stay in its Service.
        assertThat(operator.get("/readyz").statusCode()).isEqualTo(200);
        assertThat(operator.get("/healthz").statusCode()).isEqualTo(200);
      } finally {
        api.start();
      }
      client = api.client();

      create("later");
      awaitReady("later");
    }
  }

  @Test
  void aProcessThatStartsBeforeTheApiServerWaitsForIt() throws Exception {
    api.stop();
    var starting =
        Thread.ofVirtual()
            .start(
                () -> {
                  try (var operator =
                      TestOperator.start(api, folder, Map.of(), Writes.unlimited())) {
                    awaitReady("patient");
                  }
                });
    api.start();
    client = api.client();
    create("patient");

    assertThat(starting.join(SOON.plusSeconds(30))).isTrue();
    awaitReady("patient");
  }

  private TestOperator replica(Writes writes) {
    return TestOperator.start(api, folder, REPLICATED, writes, clock);
  }

  private static void awaitLeading(TestOperator replica) {
    await().atMost(SOON).until(() -> replica.metric("mandala_leader") == 1);
  }

  private String leaseHolder() {
    return client
        .leases()
        .inNamespace("mandala-system")
        .list()
        .getItems()
        .getFirst()
        .getSpec()
        .getHolderIdentity();
  }

  /** How a replica answers to the credential of project "before", given as that of another. */
  private int tokenStatus(TestOperator replica, String user) throws Exception {
    var data =
        client
            .secrets()
            .inNamespace("mandala-project-before")
            .withName("mandala-registry-push")
            .get()
            .getData();
    var grant = new String(Base64.getDecoder().decode(data.get("password")), UTF_8);
    var basic = Base64.getEncoder().encodeToString((user + ":" + grant).getBytes(UTF_8));
    try (var http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(
                      URI.create("http://127.0.0.1:" + replica.process().tokenPort() + "/token"))
                  .header("Authorization", "Basic " + basic)
                  .build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  /** The name in {@code # TYPE name type}; a histogram also tells its largest value of late. */
  private static String series(String line) {
    return line.split(" ")[2].replaceFirst("_max$", "");
  }

  private void create(String name) {
    var project = new Project();
    project.getMetadata().setName(name);
    project.setSpec(ProjectSpec.standard());
    client.resource(project).create();
  }

  private void createAgent(String project, String name) {
    var agent = new Agent();
    agent.getMetadata().setName(name);
    agent.setSpec(
        client.getKubernetesSerialization().unmarshal("source: {image: a}", AgentSpec.class));
    client.resource(agent).inNamespace("mandala-project-" + project).create();
  }

  private Project get(String name) {
    return client.resources(Project.class).withName(name).get();
  }

  private long canaryGeneration() {
    var canary = get("mandala-canary");
    return canary == null ? 0 : canary.getMetadata().getGeneration();
  }

  private void awaitReady(String name) {
    await()
        .atMost(SOON)
        .until(
            () ->
                get(name).getStatus() != null
                    && StatusConditions.isTrue(get(name).getStatus().conditions(), "Ready"));
  }
}
