package network.mandala.operator.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import network.mandala.crds.testing.ApiServer;
import network.mandala.operator.LeaseFence;
import network.mandala.operator.OperatorProcess;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.LeanSerialization;
import network.mandala.runtime.config.ConfigReader;
import org.awaitility.Awaitility;

/**
 * The whole operator, as Main starts it, in this JVM, with the rights that the chart gives it; one
 * replica without a Lease.
 */
public final class TestOperator implements AutoCloseable {

  private static final String CONFIG =
      """
      domain: example.org
      registry: {host: "127.0.0.1:1", insecure: true, realm: "http://127.0.0.1:1/token"}
      images: {builder: registry/mandala/builder, activator: registry/mandala/activator, node: registry/mandala/node, python: registry/mandala/python, frontend: registry/mandala/nginx}
      http: {port: 0, tokenPort: 0}
      domains: {requireProof: false}
      canary: {enabled: false}
      leaderElection: {enabled: false}
      """;

  /** Some tests start dozens, and a new serializer would be a sixth of each start. */
  static final LeanSerialization SERIALIZATION = new LeanSerialization();

  private final KubernetesClient client;
  private final OperatorProcess process;
  private final AtomicBoolean exited;

  private TestOperator(KubernetesClient client, OperatorProcess process, AtomicBoolean exited) {
    this.exited = exited;
    this.client = client;
    this.process = process;
  }

  /**
   * Starts one.
   *
   * @param folder where its key is, or is made
   * @param overrides variables as in the environment: MANDALA_CONFIG_...
   * @param writes sees what it writes
   */
  public static TestOperator start(
      ApiServer api, Path folder, Map<String, String> overrides, Writes writes) {
    return start(api, folder, overrides, writes, Clock.systemUTC());
  }

  /** As above, with a clock that the test moves. */
  public static TestOperator start(
      ApiServer api, Path folder, Map<String, String> overrides, Writes writes, Clock clock) {
    try {
      return start(api, config(folder, overrides), writes, clock);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** As above, with a whole configuration. */
  public static TestOperator start(ApiServer api, OperatorConfig config, Writes writes, Clock clock)
      throws IOException {
    var fence = new LeaseFence(config.leaderElection(), clock);
    var client =
        new KubernetesClientBuilder()
            .withKubernetesSerialization(SERIALIZATION)
            .withConfig(OperatorRole.configOf(api))
            .withHttpClientBuilderConsumer(
                http ->
                    http.addOrReplaceInterceptor("writes", writes)
                        .addOrReplaceInterceptor("fence", fence))
            .build();
    var exited = new AtomicBoolean();
    var inputs =
        new OperatorProcess.Inputs(
            client,
            fence,
            "test-" + UUID.randomUUID(),
            clock,
            clock.instant(),
            () -> exited.set(true));
    var process = OperatorProcess.create(config, inputs);
    startUnlessDead(process, writes);
    return new TestOperator(client, process, exited);
  }

  /** A process may die before it has started: its watches are opened while it writes already. */
  private static void startUnlessDead(OperatorProcess process, Writes writes) {
    // Not in the common pool: the client's callbacks need its only thread.
    var started = new CompletableFuture<Void>();
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                process.start();
                started.complete(null);
              } catch (RuntimeException e) {
                started.completeExceptionally(e);
              }
            });
    Awaitility.await()
        .atMost(Duration.ofSeconds(90))
        .pollInterval(Duration.ofMillis(10))
        .until(() -> started.isDone() || writes.isDead());
    if (!writes.isDead()) {
      started.join();
    }
  }

  /** Gives the operator its rights, for when the server is away at its start. */
  public static void grantRights(ApiServer api) {
    OperatorRole.grantOnce(api);
  }

  /** A configuration with a key of its own. */
  public static OperatorConfig config(Path folder, Map<String, String> overrides)
      throws IOException {
    if (!Files.exists(folder.resolve("tls.key"))) {
      TestKeys.write(folder);
    }
    var file = folder.resolve("config.yaml");
    Files.writeString(file, CONFIG);
    var environment = new HashMap<>(overrides);
    environment.put("MANDALA_CONFIG_REGISTRY_KEY_FILE", folder.resolve("tls.key").toString());
    environment.put(
        "MANDALA_CONFIG_REGISTRY_CERTIFICATE_FILE", folder.resolve("tls.crt").toString());
    return ConfigReader.load(file, environment, OperatorConfig::read);
  }

  public OperatorProcess process() {
    return process;
  }

  /** Whether a real process would have halted for its lost Lease. */
  public boolean hasExited() {
    return exited.get();
  }

  /** What it answers at a path of its health port. */
  public HttpResponse<String> get(String path) {
    try (var http = HttpClient.newHttpClient()) {
      var uri = URI.create("http://127.0.0.1:" + process.healthPort() + path);
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The value of the first sample whose line starts so; 0 when there is none. */
  public double metric(String start) {
    return get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(start))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElse(0);
  }

  /**
   * Waits until a reconcile of each kind has succeeded and it has had nothing to do for two
   * seconds.
   */
  public void awaitIdle(String... kinds) {
    for (var kind : kinds) {
      var succeeded = "mandala_reconcile_seconds_count{kind=\"%s\",result=\"ok\"".formatted(kind);
      Awaitility.await().until(() -> metric(succeeded) > 0);
    }
    Awaitility.await()
        .during(Duration.ofSeconds(2))
        .until(() -> Stream.of(kinds).allMatch(this::isIdle));
  }

  private boolean isIdle(String kind) {
    return Stream.of("queued", "working")
        .allMatch(state -> metric("mandala_reconcile_%s{kind=\"%s\"}".formatted(state, kind)) == 0);
  }

  @Override
  public void close() {
    process.close();
    client.close();
  }
}
