package network.mandala.gateway.testing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.SchnorrPrivateKey;

/** A node that says that it is free and has the mock's model, and answers what a test wants. */
public final class PlayPeer implements AutoCloseable {
  public static final EnvelopePrivateKey KEY = SchnorrPrivateKey.parse("%064x".formatted(6));

  private final HttpServer server;
  private final AtomicInteger calls = new AtomicInteger();

  /** What it answers. */
  public record Says(int status, String body) {}

  /**
   * Starts one.
   *
   * @param answer to the payload of a call
   */
  public PlayPeer(Function<ObjectNode, Says> answer) {
    try {
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/status",
        exchange ->
            say(
                exchange,
                new Says(
                    200,
                    "{\"capacity\":{\"maxConcurrent\":4,\"currentLoad\":0},"
                        + "\"capabilities\":[{\"modelId\":\"mock-model\"}]}")));
    server.createContext(
        "/infer",
        exchange -> {
          calls.incrementAndGet();
          var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          say(exchange, answer.apply((ObjectNode) Calls.json(body).path("payload")));
        });
    server.start();
  }

  private static void say(HttpExchange exchange, Says says) throws IOException {
    try (exchange) {
      var bytes = says.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add("location", "/status");
      exchange.sendResponseHeaders(says.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /** An answer to a call, both parts signed by keys that may be another's. */
  public static String answer(
      String requestId, EnvelopePrivateKey response, EnvelopePrivateKey metering) {
    var payload =
        JsonNodeFactory.instance.objectNode().put("requestId", requestId).put("output", "peer");
    return "{\"response\":%s,\"metering\":%s}"
        .formatted(Calls.signed(payload, response), Calls.signed(payload, metering));
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Calls that came. */
  public int calls() {
    return calls.get();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
