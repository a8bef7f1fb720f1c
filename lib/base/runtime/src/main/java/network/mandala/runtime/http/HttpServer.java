package network.mandala.runtime.http;

import io.helidon.http.DirectHandler;
import io.helidon.http.Header;
import io.helidon.http.HeaderValues;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ServerConnectionException;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.RoutingResponse;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/1.1 server that passes every request to one handler, on a virtual thread. Its own errors
 * are JSON. A handler may throw {@link Refusal}.
 */
public final class HttpServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HttpServer.class);
  private static final int MAX_REQUEST_LINE = 8192;
  private static final List<Header> CORS =
      Stream.of("allow-origin", "allow-headers", "allow-methods", "expose-headers")
          .map(name -> HeaderValues.create("access-control-" + name, "*"))
          .toList();

  /** A reply with this header gets none of {@link #CORS}. */
  private static final Header SAME_ORIGIN_ONLY =
      HeaderValues.create("cross-origin-resource-policy", "same-origin");

  /** Held here, because java.util.logging forgets the level of an unreferenced logger. */
  private static final java.util.logging.Logger HELIDON_LOG =
      java.util.logging.Logger.getLogger("io.helidon");

  static {
    // Helidon's startup lines would be the only ones that are not JSON.
    HELIDON_LOG.setLevel(Level.WARNING);
  }

  private final HttpSettings settings;
  private final Consumer<Exchange> handler;
  private final List<Header> commonHeaders;
  private final TrustedProxies proxies;
  private final ReadDeadline deadline;
  private final WebServer server;
  private final Drain drain;

  /** For a handler that returns its reply. */
  public static HttpServer start(HttpSettings settings, Function<IncomingRequest, Reply> handler) {
    return new HttpServer(WebServer.builder(), settings, replying(handler));
  }

  /** The same over TLS. To rotate certificates, give the context a key manager that does. */
  public static HttpServer startTls(
      HttpSettings settings, SSLContext context, Function<IncomingRequest, Reply> handler) {
    return new HttpServer(
        WebServer.builder().tls(tls -> tls.sslContext(context)), settings, replying(handler));
  }

  /** For a handler that decides while it works whether to stream or to reply at once. */
  public static HttpServer startStreaming(HttpSettings settings, Consumer<Exchange> handler) {
    return new HttpServer(WebServer.builder(), settings, handler);
  }

  private static Consumer<Exchange> replying(Function<IncomingRequest, Reply> handler) {
    return exchange -> exchange.send(handler.apply(exchange.request()));
  }

  private HttpServer(
      WebServerConfig.Builder builder, HttpSettings settings, Consumer<Exchange> handler) {
    this.settings = settings;
    this.handler = handler;
    drain = new Drain(settings.drain());
    commonHeaders = settings.forBrowsers() ? CORS : List.of();
    proxies = new TrustedProxies(settings.trustedProxies());
    var http1 =
        Http1Config.builder()
            .maxHeadersSize(settings.mostHeaderBytes())
            .maxPrologueLength(MAX_REQUEST_LINE)
            .validatePrologue(!settings.forBrowsers())
            .build();
    deadline =
        new ReadDeadline(
            Http1ConnectionSelector.builder().config(http1).build(),
            settings.headerTime(),
            settings.readTimeout());
    var protocolErrors = DirectHandlers.builder();
    for (var event : DirectHandler.EventType.values()) {
      protocolErrors.addHandler(
          event, (_, _, status, headers, _) -> protocolError(status, headers));
    }
    server =
        builder
            .host(settings.host())
            .port(settings.port())
            .maxTcpConnections(settings.mostConnections())
            .connectionOptions(options -> options.tcpNoDelay(true).socketKeepAlive(true))
            .idleConnectionTimeout(settings.idleTimeout())
            .shutdownGracePeriod(settings.grace())
            .shutdownHook(false)
            .addConnectionSelector(deadline)
            .directHandlers(protocolErrors.build())
            .routing(HttpRouting.builder().any(this::serve))
            .build();
    server.start();
  }

  public int port() {
    return server.port();
  }

  private void serve(ServerRequest request, ServerResponse response) {
    var connection = deadline.current();
    connection.clock().headersReceived();
    commonHeaders.forEach(response::header);
    var exchange = new Exchange(request, response, connection.reader(), settings, proxies);
    drain.requestArrived();
    // Decided with the reply's headers: closing unannounced loses the client's next request.
    response.beforeSend(
        () -> {
          if (drain.hasBegun() || request.headers().containsToken(HeaderValues.CONNECTION_CLOSE)) {
            exchange.closeAfterReply();
          }
          if (response.headers().contains(SAME_ORIGIN_ONLY)) {
            CORS.forEach(header -> response.headers().remove(header.headerName()));
          }
        });
    try {
      handle(exchange);
      exchange.finish();
    } catch (IOException | UncheckedIOException | ServerConnectionException e) {
      throw new CloseConnectionException("the client disconnected", e);
    }
    if (exchange.isLast()) {
      if (exchange.isStreaming()) {
        // Helidon would send the last chunk only after this method has returned.
        ((RoutingResponse) response).commit();
      }
      // The header alone does not make Helidon close the connection.
      throw new CloseConnectionException("the last reply was sent");
    }
    connection.clock().awaitNext();
  }

  private void handle(Exchange exchange) {
    try {
      exchange.requireOneLength();
      handler.accept(exchange);
    } catch (Refusal refusal) {
      exchange.send(refusal.reply());
    } catch (RuntimeException e) {
      if (exchange.hasReplied()) {
        throw e;
      }
      log.error("A request failed", e);
      exchange.send(Reply.error(500, "Internal error"));
    }
  }

  /** The reply to what never becomes a request, such as a bad request line or oversized headers. */
  private DirectHandler.TransportResponse protocolError(
      Status status, ServerResponseHeaders headers) {
    var response =
        DirectHandler.TransportResponse.builder()
            .status(status)
            .headers(headers)
            .header(HeaderValues.CONTENT_TYPE_JSON)
            .keepAlive(false)
            .entity(Reply.error(status.code(), status.reasonPhrase()).body());
    commonHeaders.forEach(response::header);
    return response.build();
  }

  /**
   * Drains, then stops. While draining, every reply closes its connection, so clients reconnect and
   * reach another replica. Accepted requests then get the grace period.
   */
  @Override
  public void close() {
    try {
      drain.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    server.stop();
    deadline.close();
  }
}
