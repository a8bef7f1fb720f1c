package network.mandala.operator.simulation;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Knows which digest each tag names. The digest of a version is its number. */
final class Registry implements AutoCloseable {
  static final String HOST = "registry.test";

  private static final Pattern VERSION = Pattern.compile("sha256:0{50,}([0-9]+)");
  private static final Pattern TAG = Pattern.compile(":v([0-9]+)");

  private final Map<String, Integer> tags = new ConcurrentHashMap<>();
  private final HttpServer server;

  Registry() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  static String digest(int version) {
    return "sha256:%064d".formatted(version);
  }

  /** The version whose digest the text holds; 0 if it holds none. */
  static int versionIn(String text) {
    var digest = VERSION.matcher(text);
    return digest.find() ? Integer.parseInt(digest.group(1)) : 0;
  }

  /** The version that an image had when it was pushed, whether or not its tag has moved since. */
  static int pushedVersionIn(String text) {
    var tag = TAG.matcher(text);
    return tag.find() ? Integer.parseInt(tag.group(1)) : versionIn(text);
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  void tag(String tag, int version) {
    tags.put(tag, version);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var version = tags.get(exchange.getRequestURI().getPath().replaceFirst(".*/", ""));
      if (version != null) {
        exchange.getResponseHeaders().set("Docker-Content-Digest", digest(version));
      }
      exchange.sendResponseHeaders(version == null ? 404 : 200, -1);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
