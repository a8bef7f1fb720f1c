package network.mandala.gateway.standalone;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.gateway.testing.Calls;

/** What a node talks to, on one port of loopback: its runner, router and relay list. */
final class Neighbors implements AutoCloseable {
  /** A prompt that the runner answers only when it is released. */
  static final String HELD = "held";

  final AtomicInteger calls = new AtomicInteger();
  final AtomicInteger held = new AtomicInteger();
  final List<JsonNode> heartbeats = new CopyOnWriteArrayList<>();
  final List<JsonNode> estimates = new CopyOnWriteArrayList<>();
  final Semaphore released = new Semaphore(0);
  volatile boolean givesEstimates = true;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;

  Neighbors() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** The variables that make it the node's runner, and more of them as name, value, .... */
  Map<String, String> asRunner(String... more) {
    var variables = new HashMap<>(Map.of("NODE_RUNNER", "http", "NODE_RUNNER_URL", url()));
    for (int i = 0; i < more.length; i += 2) {
      variables.put(more[i], more[i + 1]);
    }
    return variables;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body =
          Calls.json(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      var reply = reply(exchange.getRequestURI().getPath(), body).getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(
          reply.length == 0 ? 404 : 200, reply.length == 0 ? -1 : reply.length);
      exchange.getResponseBody().write(reply);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String reply(String path, JsonNode body) throws InterruptedException {
    return switch (path) {
      case "/infer" -> {
        calls.incrementAndGet();
        if (body.path("prompt").asText().equals(HELD)) {
          held.incrementAndGet();
          released.acquire();
          held.decrementAndGet();
        }
        yield "{\"output\": \"done\"}";
      }
      case "/estimate" -> {
        estimates.add(body);
        yield givesEstimates ? "{\"costEstimate\": 0, \"latencyEstimateMs\": 1234}" : "";
      }
      case "/register-node" -> {
        heartbeats.add(body);
        yield "{}";
      }
      case "/relays.json" ->
          """
          {"relays": [{"url": "wss://a.invalid", "score": 9}, {"url": "b.invalid", "score": 2}]}
          """;
      default -> "{}";
    };
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
