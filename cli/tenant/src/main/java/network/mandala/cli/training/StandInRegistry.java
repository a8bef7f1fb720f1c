package network.mandala.cli.training;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A registry on loopback that keeps nothing, and has every blob after the first upload. It answers
 * any GET, so it also stands in for the pushed agent.
 */
final class StandInRegistry implements AutoCloseable {
  private final AtomicBoolean hasBlobs = new AtomicBoolean();
  private final HttpServer server;

  StandInRegistry() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /** With the port. */
  String host() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      exchange.getResponseHeaders().set("Location", "/upload");
      int status =
          switch (exchange.getRequestMethod()) {
            case "HEAD" -> hasBlobs.get() ? 200 : 404;
            case "POST" -> 202;
            case "PUT" -> {
              hasBlobs.set(true);
              yield 201;
            }
            default -> 200;
          };
      exchange.sendResponseHeaders(status, -1);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
