package network.mandala.images.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A start in an empty cluster and without a ledger, with some requests that need neither. */
public final class LedgerlessTraining implements Training {

  private static final Duration LONGEST = Duration.ofMinutes(2);

  /** For the first periodic tasks. */
  private static final Duration AFTERWARDS = Duration.ofSeconds(2);

  private static final String HEADERS = "Host: localhost\r\nContent-Type: application/json";

  /** The key is the curve's generator. */
  private static final String HANDSHAKE =
      """
      {"version": "0.1", "messageType": "initialRequest", "initialNonce": "%s=",
       "identityKey": "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"}
      """
          .formatted("A".repeat(43));

  private final String program;
  private final String metric;
  private final List<Call> calls;
  private final StandInCluster cluster;
  private final Path authority;
  private final Path configuration;
  private final int healthPort = Waiting.freePort();
  private final int port = Waiting.freePort();

  /**
   * @param request its method and path
   * @param status of the expected answer
   */
  private record Call(String request, String body, int status) {}

  /**
   * @param metric one of those that the program shows
   * @param text of the configuration, to be formatted with the ledger's folder, the key file, the
   *     port of metrics and another port
   */
  private LedgerlessTraining(
      Path folder, String program, String metric, String text, List<Call> calls)
      throws IOException {
    this.program = program;
    this.metric = metric;
    this.calls = calls;
    var ledger = Files.createDirectories(folder.resolve("ledger"));
    Files.writeString(
        ledger.resolve("url"), "jdbc:mysql://127.0.0.1:%d/ledger".formatted(Waiting.freePort()));
    Files.writeString(ledger.resolve("user"), "training");
    Files.writeString(ledger.resolve("password"), "training");
    var key = Files.writeString(folder.resolve("key"), "01".repeat(32));
    configuration =
        Files.writeString(
            folder.resolve(program + ".yaml"), text.formatted(ledger, key, healthPort, port));
    var serverKey = ServerKey.create(folder);
    authority = Files.writeString(folder.resolve("ca.crt"), serverKey.certificatePem());
    cluster = new StandInCluster(serverKey);
  }

  /**
   * @param folder an empty one, for what billing's pod would have
   */
  public static LedgerlessTraining billing(Path folder) throws IOException {
    return new LedgerlessTraining(
        folder,
        "billing",
        "mandala_billing",
        """
        ledger: {folder: %s, nodeKeyFile: %s}
        http: {port: %d}
        prometheus: {url: "http://127.0.0.1:%d"}
        """,
        List.of());
  }

  /**
   * @param folder an empty one, for what the bridge's pod would have
   */
  public static LedgerlessTraining bridge(Path folder) throws IOException {
    return new LedgerlessTraining(
        folder,
        "bridge",
        "jvm_memory",
        """
        ledger: {folder: %1$s}
        nodeKeyFile: %2$s
        session: {keysFile: %2$s}
        health: {port: %3$d}
        http: {port: %4$d, drain: 0s}
        """,
        List.of(
            new Call("GET /health/live", "", 200),
            new Call("POST /.well-known/auth", HANDSHAKE, 200),
            new Call("GET /v2/projects", "", 401)));
  }

  /**
   * @param folder an empty one, for what the gateway's pod would have
   */
  public static LedgerlessTraining gateway(Path folder) throws IOException {
    return new LedgerlessTraining(
        folder,
        "gateway",
        "jvm_memory",
        """
        ledger: {folder: %s}
        node: {keyFile: %s}
        health: {port: %d}
        http: {port: %d, drain: 0s}
        router: {anybody: true}
        runner: {kind: cluster, sharedProjects: models}
        """,
        List.of(new Call("POST /v1/chat/completions", "{}", 401)));
  }

  @Override
  public Map<String, String> environment() {
    var environment = cluster.environment(authority);
    environment.put("MANDALA_CONFIG", configuration.toString());
    return environment;
  }

  @Override
  public void awaitEnd(Process process) throws InterruptedException {
    Waiting.await(
        program,
        process,
        LONGEST,
        "metrics and answers",
        () -> calls.stream().allMatch(this::isAnswered) && Waiting.showsMetric(healthPort, metric));
    Thread.sleep(AFTERWARDS.toMillis());
  }

  private boolean isAnswered(Call call) {
    return Waiting.ask(port, call.request(), HEADERS, call.body())
        .startsWith("HTTP/1.1 " + call.status());
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
