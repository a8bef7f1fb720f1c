package network.mandala.peer.monitor;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves /health, /health/live and /metrics. */
public final class MonitorServer implements AutoCloseable {
  private static final String PLAIN = "text/plain; charset=utf-8";

  static {
    // The JDK's server has no limits by default, and takes them only from system properties.
    System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
    System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "256");
  }

  private final HttpServer server;

  /**
   * Takes the port. Requests wait until {@link #serve} is called.
   *
   * @throws IOException if the address is in use or is not this machine's
   */
  public MonitorServer(InetSocketAddress address) throws IOException {
    server = HttpServer.create(address, 0);
  }

  public void serve(Supplier<PeerStatus> status) {
    server.createContext("/", exchange -> answer(exchange, status));
    server.setExecutor(task -> Thread.ofVirtual().name("monitor").start(task));
    server.start();
  }

  private static void answer(HttpExchange exchange, Supplier<PeerStatus> status)
      throws IOException {
    try (exchange) {
      switch (exchange.getRequestURI().getPath()) {
        case "/health" -> sendHealth(exchange, status.get(), PeerStatus::isHealthy);
        case "/health/live" -> sendHealth(exchange, status.get(), PeerStatus::isLive);
        case "/metrics" ->
            send(exchange, 200, "text/plain; version=0.0.4; charset=utf-8", status.get().metrics());
        case null, default -> send(exchange, 404, PLAIN, "Not found. Try /health or /metrics.\n");
      }
    }
  }

  private static void sendHealth(
      HttpExchange exchange, PeerStatus status, Predicate<PeerStatus> passes) throws IOException {
    send(exchange, passes.test(status) ? 200 : 503, "application/json", status.health() + "\n");
  }

  private static void send(HttpExchange exchange, int code, String type, String body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(code, -1);
      return;
    }
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
