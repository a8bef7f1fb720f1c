package network.mandala.images.training;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A start, a request for an agent that never answers, and calls of an agent with a price. */
public final class ActivatorTraining implements Training {

  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/mandala-project-training/leases/hello";
  private static final String POLICY =
      """
      {"project": "training", "access": "public", "openPaths": ["/hooks"], "price": {"satoshis": 1}}
      """;
  private static final Duration LONGEST = Duration.ofMinutes(2);

  private final StandInCluster cluster;
  private final Path authority;
  private final int port;
  private final int accessPort;
  private final Path token;

  /** Both the bridge and the pod of the agent with a price. */
  private final HttpServer server;

  /**
   * @param folder an empty one, for what the activator's pod would have
   */
  public ActivatorTraining(Path folder) throws IOException {
    Files.createDirectories(folder);
    var key = ServerKey.create(folder);
    authority = Files.writeString(folder.resolve("ca.crt"), key.certificatePem());
    cluster = new StandInCluster(key);
    cluster.apply(
        LEASE,
        """
        {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
         "metadata": {"labels": {"mandala.network/activity": "true", "mandala.network/agent": "hello"},
                      "annotations": {"mandala.network/hosts": "hello.training.example"}},
         "spec": {"leaseDurationSeconds": 10}}
        """);
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", ActivatorTraining::answer);
    server.start();
    cluster.apply(
        LEASE.replace("hello", "shop"),
        """
        {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
         "metadata": {"labels": {"mandala.network/activity": "true", "mandala.network/agent": "shop"},
                      "annotations": {"mandala.network/hosts": "shop.training.example",
                                      "mandala.network/stays-awake": "true",
                                      "mandala.network/access": "%s"}},
         "spec": {"leaseDurationSeconds": 10}}
        """
            .formatted(POLICY.strip().replace("\"", "\\\"")));
    cluster.apply(
        "/apis/discovery.k8s.io/v1/namespaces/mandala-project-training/endpointslices/shop",
        """
        {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
         "metadata": {"labels": {"kubernetes.io/service-name": "shop"}},
         "endpoints": [{"addresses": ["127.0.0.1"]}], "ports": [{"name": "http", "port": %d}]}
        """
            .formatted(server.getAddress().getPort()));
    token = Files.writeString(folder.resolve("token"), "training");
    port = Waiting.freePort();
    accessPort = Waiting.freePort();
  }

  @Override
  public Map<String, String> environment() {
    var environment = cluster.environment(authority);
    environment.put("MANDALA_ACTIVATOR_PORT", String.valueOf(port));
    environment.put("MANDALA_ACTIVATOR_HEALTH_PORT", "0");
    environment.put("MANDALA_ACTIVATOR_HOLD_SECONDS", "1");
    environment.put("MANDALA_ACTIVATOR_ACCESS_PORT", String.valueOf(accessPort));
    environment.put("MANDALA_ACTIVATOR_INTERNAL_PORT", "0");
    environment.put(
        "MANDALA_ACTIVATOR_BRIDGE_URL", "http://127.0.0.1:" + server.getAddress().getPort());
    environment.put("MANDALA_ACTIVATOR_BRIDGE_TOKEN_FILE", token.toString());
    return environment;
  }

  @Override
  public void awaitEnd(Process process) throws InterruptedException {
    Waiting.await(
        "activator",
        process,
        LONGEST,
        "report and paid call",
        () -> {
          ask(port, "Host: hello.training.example");
          var shop = "Host: shop.training.example";
          return cluster.hasSeenWrite(LEASE)
              && ask(accessPort, shop).startsWith("HTTP/1.1 402")
              && ask(accessPort, shop + "\r\nAuthorization: Bearer mt_a").startsWith("HTTP/1.1 200")
              && ask(accessPort, shop + "\r\nAuthorization: Bearer mk_a")
                  .startsWith("HTTP/1.1 200");
        });
  }

  /** One reply that fits each question to the bridge. */
  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      var body =
          "{\"caller\": \"token:1\", \"heldSatoshis\": 1, \"receipts\": [\"a\"], \"headers\": {}}"
              .getBytes(StandardCharsets.US_ASCII);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static String ask(int port, String headers) {
    return Waiting.ask(port, "GET /", headers, "");
  }

  @Override
  public void close() throws IOException {
    server.stop(0);
    cluster.close();
  }
}
