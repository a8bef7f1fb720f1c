package network.mandala.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** The HTTP side of a stand-in service. */
public abstract class StandInServer implements AutoCloseable {
  static final ObjectMapper JSON = new ObjectMapper();
  static final Reply NO_ROUTE = new Reply(404, "404 page not found");

  private final HttpServer server;
  private final String prefix;
  private volatile int outage;

  /** A string is sent as it is, anything else as JSON. */
  record Reply(int status, Object body) {}

  record Request(String method, String path, String query, String authorization, JsonNode body) {}

  StandInServer(InetAddress address, String prefix) throws IOException {
    this.prefix = prefix;
    server = HttpServer.create(new InetSocketAddress(address, 0), 0);
    server.createContext(prefix + "/", this::serve);
    server.start();
  }

  public URI url() {
    var at = server.getAddress();
    return URI.create("http://" + at.getAddress().getHostAddress() + ":" + at.getPort() + prefix);
  }

  /** Every call is answered so; 0 ends it. */
  public void fails(int status) {
    outage = status;
  }

  abstract Reply answer(Request request) throws IOException;

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      var uri = exchange.getRequestURI();
      var request =
          new Request(
              exchange.getRequestMethod(),
              uri.getPath().substring(prefix.length()),
              uri.getQuery() == null ? "" : uri.getQuery(),
              exchange.getRequestHeaders().getFirst("authorization"),
              JSON.readTree(exchange.getRequestBody()));
      var reply = answer(request);
      reply = outage == 0 ? reply : new Reply(outage, "outage");
      var bytes =
          reply.body() instanceof String text
              ? text.getBytes(StandardCharsets.UTF_8)
              : JSON.writeValueAsBytes(reply.body());
      // On a kept connection, each answer of this server waits 40 ms for an acknowledgment.
      exchange.getResponseHeaders().set("connection", "close");
      exchange.sendResponseHeaders(reply.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
