package network.mandala.operator.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.SignedJWT;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.fixtures.Clocks;
import network.mandala.fixtures.Ports;
import network.mandala.http.Json;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.image.JobOutputs;
import network.mandala.operator.telemetry.GarbageCollectionMetrics;
import network.mandala.registry.Digest;
import network.mandala.registry.PushPause;
import network.mandala.registry.RegistryFault;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart's CronJob, with a real API server and the real registry. */
class GarbageCollectionIT {

  @RegisterExtension static final ApiServer API = ApiServer.shared();

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration PAUSED = GarbageCollection.NOTICE.plus(SECOND);
  private static final Duration DUE = PAUSED.plus(GarbageCollection.LEEWAY);
  private static final AtomicReference<Instant> WRITABLE_UNTIL = new AtomicReference<>();
  private static final AtomicInteger PUSH_REQUESTS = new AtomicInteger();

  @TempDir private static Path folder;
  private static ChartRegistry registry;

  private final String namespace = "gc-" + UUID.randomUUID();
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.now().minusSeconds(60));
  private final Clock clock = Clocks.of(now::get);
  private final GarbageCollection collection =
      new GarbageCollection(API.client(), namespace, clock);

  @BeforeAll
  static void start() throws Exception {
    PushRule counted =
        (_, _) -> {
          PUSH_REQUESTS.incrementAndGet();
          return Optional.empty();
        };
    registry = new ChartRegistry(folder, WRITABLE_UNTIL::get, counted);
  }

  @AfterAll
  static void stop() {
    registry.close();
  }

  @BeforeEach
  void prepare() {
    WRITABLE_UNTIL.set(Instant.MAX);
    API.client().resource(TestResources.namespace(namespace)).create();
  }

  @Test
  void theJobStartsOnlyWhenNoTokenCanWriteAndPushesGoOnAfterIt() {
    var created = createJob("nightly");

    runAt(created.plus(Duration.ofMinutes(10)));
    assertThat(collection.writableUntil()).isEqualTo(created.plus(GarbageCollection.NOTICE));
    runAt(created.plus(PAUSED));
    assertThat(isSuspended("nightly")).as("while the registry takes expired tokens").isTrue();

    runAt(created.plus(DUE));
    assertThat(isSuspended("nightly")).isFalse();
    runAt(created.plus(Duration.ofDays(1)));
    assertThat(collection.writableUntil()).isBefore(now.get());

    finish("nightly");
    collection.run(() -> false);
    assertThat(collection.writableUntil()).isAfter(now.get().plus(RegistryGrants.TOKEN_LIFETIME));
  }

  @Test
  void twoCollectionsRunOneAfterTheOther() {
    createJob("first");
    var created = createJob("second");

    runAt(created.plus(DUE));
    collection.run(() -> false);
    assertThat(List.of("first", "second")).map(this::isSuspended).containsExactly(false, true);

    finish("first");
    collection.run(() -> false);
    assertThat(isSuspended("second")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 600})
  void aJobThatIsOlderThanTheProcessIsDeletedAtItsPause(int minutesOlder) {
    var created = createJob("missed");
    now.set(created.plus(Duration.ofMinutes(minutesOlder)));
    var restarted = new GarbageCollection(API.client(), namespace, clock);
    restarted.run(() -> false);

    now.set(now.get().plus(DUE));
    restarted.run(() -> false);
    restarted.run(() -> false);

    assertThat(job("missed").get()).isNull();
    assertThat(restarted.writableUntil()).isAfter(now.get());
  }

  @Test
  void anEmptyRegistryGetsNoCollectionBecauseThatWouldFail(@TempDir Path other) throws Exception {
    try (var empty = new ChartRegistry(other, () -> Instant.MAX, (_, _) -> Optional.empty())) {
      assertThatThrownBy(empty::collectGarbage).hasMessageContaining("Path not found");

      now.set(createJob("needless").plus(DUE));
      collection.run(empty.cleaner()::isEmpty);
      empty.push("first/app", "v1", bytes("first"));
      now.set(createJob("needed").plus(DUE));
      collection.run(empty.cleaner()::isEmpty);
    }

    assertThat(job("needless").get()).isNull();
    assertThat(isSuspended("needed")).isFalse();
  }

  @Test
  @Timeout(120) // A client that waits for the pause takes five minutes.
  void aJobsOutputIsNeitherStoredNorGivenUpDuringThePause() throws Exception {
    var host = registry.reference("jobs/any", "").host();
    var installation = new InstallationRegistry(host, true, null, registry.grants(), "amd64");
    var outputs = new JobOutputs(installation, registry.cleaner());
    var content = bytes("output");
    var sha256 = Digest.of(content).value().substring("sha256:".length());
    Callable<String> store =
        () ->
            outputs.store(
                "jobs",
                "jobs",
                "sum",
                sha256,
                content.length,
                () -> new ByteArrayInputStream(content));
    store.call();

    WRITABLE_UNTIL.set(Instant.EPOCH);
    assertThatThrownBy(store::call).hasMessageContaining(PushPause.MESSAGE);
    assertThat(outputs.delete("jobs", "sum")).isFalse();

    WRITABLE_UNTIL.set(Instant.MAX);
    assertThat(outputs.delete("jobs", "sum")).isTrue();
    assertThat(registry.cleaner().tagsOf("jobs/job_outputs/sum")).isEmpty();
  }

  @Test
  void theLastSuccessIsExportedWhileTheCronJobExists() {
    var meters = new SimpleMeterRegistry();
    var metrics = new GarbageCollectionMetrics(API.client(), namespace, meters);
    var cronJob =
        API.client()
            .resource(Json.PLAIN.convertValue(registry.cronJob(), CronJob.class))
            .inNamespace(namespace);
    cronJob.create();
    cronJob
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"lastSuccessfulTime\": \"1970-01-02T00:00:00Z\"}}");

    metrics.run();
    assertThat(meters.get("mandala.registry.gc.last.success.timestamp.seconds").gauge().value())
        .isEqualTo(86_400);

    cronJob.delete();
    metrics.run();
    assertThat(meters.getMeters()).isEmpty();
  }

  @Test
  void aRestartLetsARunningCollectionFinish() {
    runAt(createJob("running").plus(DUE));
    var restarted = new GarbageCollection(API.client(), namespace, clock);

    restarted.run(() -> false);

    assertThat(isSuspended("running")).isFalse();
    assertThat(restarted.writableUntil()).isBefore(now.get());
  }

  @Test
  void aReplicaThatCannotReadTheJobsPromisesNothingNew() {
    var config = new ConfigBuilder(API.config()).withRequestRetryBackoffLimit(0).build();
    var client = new KubernetesClientBuilder().withConfig(config).build();
    var cutOff = new GarbageCollection(client, namespace, clock);
    assertThat(cutOff.writableUntil()).isBefore(now.get());
    cutOff.run(() -> false);
    var promised = cutOff.writableUntil();

    client.getConfiguration().setMasterUrl("https://127.0.0.1:" + Ports.free());
    now.set(now.get().plus(DUE));
    cutOff.run(() -> false);
    client.close();

    assertThat(cutOff.writableUntil()).isEqualTo(promised).isBefore(now.get());
  }

  @Test
  void aTokenForWritingEndsWithThePauseAndOneForPullingDoesNot() throws Exception {
    var pause = Instant.now().plusSeconds(100).truncatedTo(ChronoUnit.SECONDS);
    WRITABLE_UNTIL.set(pause);

    assertThat(endOfToken(Access.PUSH)).isEqualTo(pause);
    assertThat(endOfToken(Access.DELETE)).isEqualTo(pause);
    assertThat(endOfToken(Access.PULL)).isAfter(pause);
  }

  @Test
  void duringThePausePullsGoOnAndNothingIsPushedOrDeleted() {
    var image = registry.push("paused/app", "v1", bytes("serving"));

    WRITABLE_UNTIL.set(Instant.EPOCH);

    assertThat(registry.pull("paused/app", image)).isEqualTo(bytes("serving"));
    assertThatThrownBy(() -> registry.push("paused/app", "v2", bytes("new")))
        .hasMessageContaining(PushPause.MESSAGE)
        .isInstanceOfSatisfying(
            RegistryFault.class,
            fault -> assertThat(fault.kind()).isEqualTo(RegistryFault.Kind.UNAVAILABLE));
    assertThatThrownBy(() -> registry.cleaner().deleteRepository("paused/app"))
        .hasMessage(PushPause.MESSAGE);
  }

  @Test
  void aPushThatThePauseInterruptsWaitsAndSendsItsCollectedLayerAgain() throws Exception {
    registry.push("waiting/other", "v1", bytes("other"));
    var layer = bytes("uploaded before the pause");
    // So short that the client asks for a token at each request.
    WRITABLE_UNTIL.set(Instant.now().plusSeconds(9));
    try (var client = registry.client("waiting");
        var thread = Executors.newSingleThreadExecutor()) {
      client.pushBlob("waiting/app", layer);
      WRITABLE_UNTIL.set(Instant.EPOCH);
      PUSH_REQUESTS.set(0);

      var push = thread.submit(() -> registry.pushManifest(client, "waiting/app", "v1", layer));
      await().atMost(Duration.ofMinutes(1)).until(() -> PUSH_REQUESTS.get() > 1 || push.isDone());
      registry.collectGarbage();
      boolean wasCollected = !registry.isOnDisk(layer);
      WRITABLE_UNTIL.set(Instant.MAX);

      assertThat(wasCollected).isTrue();
      assertThat(registry.pull("waiting/app", push.get())).isEqualTo(layer);
    }
  }

  @Test
  void itFreesDeletedImagesAndSparesUntaggedAndMountedOnes() throws Exception {
    var deleted = registry.push("freed/old", "v1", bytes("deleted"));
    var untagged = registry.push("freed/app", "", bytes("named by its digest"));
    var base = registry.push("freed/base", "v1", bytes("mounted"));
    Digest mounting;
    try (var client = registry.client("freed")) {
      assertThat(client.mountBlob("freed/app", "freed/base", Digest.of(bytes("mounted")))).isTrue();
      mounting = registry.pushManifest(client, "freed/app", "v1", bytes("mounted"));
    }
    registry.pull("freed/old", deleted);
    registry.cleaner().delete("freed/old", deleted.value());
    registry.cleaner().delete("freed/base", base.value());

    registry.collectGarbage();

    assertThat(registry.isOnDisk(bytes("deleted"))).isFalse();
    assertThat(registry.pull("freed/app", untagged)).isEqualTo(bytes("named by its digest"));
    assertThat(registry.pull("freed/app", mounting)).isEqualTo(bytes("mounted"));
    // A registry with a descriptor cache would say that it still has the layer.
    var again = registry.push("freed/old", "v1", bytes("deleted"));
    assertThat(registry.pull("freed/old", again)).isEqualTo(bytes("deleted"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "registry.enabled=false",
        "registry.garbageCollection.schedule=",
        "registry.garbageCollection=null"
      })
  void thereIsNoCronJobWith(String value) throws Exception {
    assertThat(Helm.objects("--set=domain=a.example," + value))
        .isNotEmpty()
        .noneMatch(object -> object.at("/metadata/name").asText().equals("mandala-registry-gc"));
  }

  private void runAt(Instant time) {
    now.set(time);
    collection.run(() -> false);
  }

  /** As the CronJob's controller would. Returns its creation time. */
  private Instant createJob(String name) {
    var job = Json.PLAIN.convertValue(registry.cronJob().at("/spec/jobTemplate"), Job.class);
    job.getMetadata().setName(name);
    return Instant.parse(
        API.client()
            .resource(job)
            .inNamespace(namespace)
            .create()
            .getMetadata()
            .getCreationTimestamp());
  }

  private boolean isSuspended(String name) {
    return job(name).get().getSpec().getSuspend();
  }

  private void finish(String name) {
    job(name)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"status": {"startTime": "2026-01-01T00:00:00Z", "conditions": [
              {"type": "FailureTarget", "status": "True"}, {"type": "Failed", "status": "True"}]}}""");
  }

  private Resource<Job> job(String name) {
    return API.client().batch().v1().jobs().inNamespace(namespace).withName(name);
  }

  private static Instant endOfToken(String action) throws ParseException {
    var token = registry.grants().token("demo", List.of(new Access("demo/a", List.of(action))));
    return SignedJWT.parse(token.token()).getJWTClaimsSet().getExpirationTime().toInstant();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
