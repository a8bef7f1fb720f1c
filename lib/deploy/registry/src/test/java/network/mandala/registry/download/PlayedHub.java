package network.mandala.registry.download;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import network.mandala.registry.TestCertificate;

/** A server that has files of models, and what servers do instead of giving them. */
public final class PlayedHub implements AutoCloseable {

  /** What it does with one request. */
  private interface Whim {
    void answer(HttpExchange exchange, byte[] content) throws IOException;
  }

  private final TestCertificate certificate;
  private final HttpServer server;
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Deque<Whim> whims = new ArrayDeque<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  private PlayedHub(TestCertificate certificate, HttpServer server) {
    this.certificate = certificate;
    this.server = server;
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  /** With a certificate of its own, whose files are in {@code folder}. */
  public static PlayedHub start(Path folder) throws IOException, InterruptedException {
    var certificate = TestCertificate.create(folder);
    var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
    return new PlayedHub(certificate, server);
  }

  public TestCertificate certificate() {
    return certificate;
  }

  public String url(String path) {
    return "https://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  public void has(String path, byte[] content) {
    files.put(path, content);
  }

  /** What was asked: "GET /a from 7". */
  public List<String> requests() {
    return List.copyOf(requests);
  }

  /** The next answer ends after some bytes. */
  void breaksAfter(int bytes) {
    whims.add(
        (exchange, content) -> {
          int from = first(exchange);
          exchange.sendResponseHeaders(from > 0 ? 206 : 200, content.length - from);
          exchange
              .getResponseBody()
              .write(content, from, Math.min(bytes, content.length - from - 1));
          exchange.getResponseBody().flush();
        });
  }

  /** The next answer has the whole, whatever part was asked for. */
  void ignoresRange() {
    whims.add(
        (exchange, content) -> {
          exchange.sendResponseHeaders(200, content.length);
          exchange.getResponseBody().write(content);
        });
  }

  /** The next answer is a status alone. */
  void answers(int status, String... header) {
    whims.add(
        (exchange, content) -> {
          for (int i = 0; i < header.length; i += 2) {
            exchange.getResponseHeaders().set(header[i], header[i + 1]);
          }
          exchange.sendResponseHeaders(status, -1);
        });
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      int from = first(exchange);
      requests.add(exchange.getRequestMethod() + " " + path + (from > 0 ? " from " + from : ""));
      var content = files.getOrDefault(path, new byte[0]);
      var whim = whims.poll();
      if (whim != null) {
        if (from > 0) {
          range(exchange, from, content);
        }
        whim.answer(exchange, content);
      } else if (!files.containsKey(path)) {
        exchange.sendResponseHeaders(404, -1);
      } else if (from > 0) {
        range(exchange, from, content);
        exchange.sendResponseHeaders(206, content.length - from);
        exchange.getResponseBody().write(content, from, content.length - from);
      } else if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(200, -1);
      } else {
        exchange.sendResponseHeaders(200, content.length);
        exchange.getResponseBody().write(content);
      }
    }
  }

  private static void range(HttpExchange exchange, int from, byte[] content) {
    exchange
        .getResponseHeaders()
        .set("Content-Range", "bytes %d-%d/%d".formatted(from, content.length - 1, content.length));
  }

  private static int first(HttpExchange exchange) {
    var range = exchange.getRequestHeaders().getFirst("Range");
    return range == null ? 0 : Integer.parseInt(range.replaceAll("bytes=(\\d+)-", "$1"));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
