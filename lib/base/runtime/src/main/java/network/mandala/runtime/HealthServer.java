package network.mandala.runtime;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves /healthz, /readyz and /metrics on a separate port. */
public final class HealthServer implements AutoCloseable {

  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final String PLAIN = "text/plain; charset=utf-8";

  static {
    // The JDK's server has no limits by default, and takes them only from system properties.
    System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
    System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "1024");
  }

  private final HttpServer server;

  private record Reply(int status, String type, String body) {}

  /**
   * Starts listening.
   *
   * @param port 0 picks a free port
   * @param unhealthy why the process needs a restart; empty while it works or waits for a
   *     dependency
   * @param notReady why it should get no traffic; empty when it is ready
   * @throws IOException when the port is taken
   */
  public HealthServer(
      int port,
      PrometheusMeterRegistry metrics,
      Supplier<Optional<String>> unhealthy,
      Supplier<Optional<String>> notReady)
      throws IOException {
    this(port, metrics, unhealthy, notReady, Map.of());
  }

  /** Also serves JSON documents, by path, for other parts of the installation. */
  public HealthServer(
      int port,
      PrometheusMeterRegistry metrics,
      Supplier<Optional<String>> unhealthy,
      Supplier<Optional<String>> notReady,
      Map<String, Supplier<String>> documents)
      throws IOException {
    server = HttpServer.create(new InetSocketAddress(port), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var reply =
                switch (exchange.getRequestURI().getPath()) {
                  case "/metrics" -> new Reply(200, PROMETHEUS_TEXT, metrics.scrape());
                  case "/healthz" -> probe(unhealthy.get());
                  case "/readyz" -> probe(notReady.get());
                  case String path when documents.containsKey(path) ->
                      new Reply(200, "application/json", documents.get(path).get());
                  default -> new Reply(404, PLAIN, "not found\n");
                };
            var bytes = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", reply.type());
            exchange.sendResponseHeaders(reply.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
          }
        });
    // A slow scrape must not delay a probe.
    server.setExecutor(task -> Thread.ofVirtual().name("health").start(task));
    server.start();
  }

  private static Reply probe(Optional<String> problem) {
    return problem
        .map(why -> new Reply(503, PLAIN, why + "\n"))
        .orElseGet(() -> new Reply(200, PLAIN, "ok\n"));
  }

  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
