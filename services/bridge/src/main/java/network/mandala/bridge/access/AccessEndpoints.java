package network.mandala.bridge.access;

import com.fasterxml.jackson.databind.ObjectReader;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import network.mandala.http.Json;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.runtime.http.HttpServer;
import network.mandala.runtime.http.HttpSettings;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of {@link network.mandala.access.AccessApi}, on a port of their own. Built once,
 * then read-only.
 *
 * <p>What a handler returns is sent with status 200. What it throws, also a {@link Refusal}, tells
 * the proxy that the check could not be made.
 */
public final class AccessEndpoints {
  private static final Logger log = LoggerFactory.getLogger(AccessEndpoints.class);

  static final int MAX_SMALL_BYTES = 64 << 10;

  /** A body of 8 MiB in base64, and headers with a payment of 1 MiB. */
  static final int MAX_LARGE_BYTES = 13 << 20;

  /**
   * Of the messages that one path works on at once. Each takes up to four times its size in heap.
   * Paths do not share it, so that new calls cannot keep others from being settled.
   */
  private static final int LARGE_BYTES_AT_ONCE = 16 << 20;

  private static final Duration MAX_WAIT = Duration.ofSeconds(10);
  private static final int MAX_CONNECTIONS = 1024;

  private final Map<String, Function<IncomingRequest, Reply>> handlers = new HashMap<>();

  /** Adds a message of at most 64 KiB. */
  public <M> AccessEndpoints add(String path, Class<M> message, Function<M, ?> handler) {
    handlers.put(path, answering(message, handler, MAX_SMALL_BYTES));
    return this;
  }

  /** Adds a message that carries the body of a call or its answer: at most 13 MiB. */
  public <M> AccessEndpoints addLarge(String path, Class<M> message, Function<M, ?> handler) {
    var answer = answering(message, handler, MAX_LARGE_BYTES);
    var bytes = new Capacity(LARGE_BYTES_AT_ONCE, MAX_WAIT);
    handlers.put(
        path,
        request -> {
          long length = request.header("content-length").map(Long::parseLong).orElse(-1L);
          if (length < 0) {
            return bytes.using(MAX_LARGE_BYTES, () -> answer.apply(request));
          }
          // One above the limit is refused without being held.
          return length <= MAX_SMALL_BYTES || length > MAX_LARGE_BYTES
              ? answer.apply(request)
              : bytes.using((int) length, () -> answer.apply(request));
        });
    return this;
  }

  /**
   * @param api the public listener, whose address and times of shutdown apply here too
   */
  public HttpServer listen(HttpSettings api, int port, ProxySecret secret) {
    return HttpServer.start(
        HttpSettings.of(
            api.host(),
            port,
            MAX_LARGE_BYTES,
            MAX_CONNECTIONS,
            api.idleTimeout(),
            api.drain(),
            api.grace()),
        request ->
            secret.isIn(request.header("authorization").orElse(""))
                ? route(request)
                : Reply.error(401, "This port is for the access proxy, which has its secret")
                    .with("connection", "close"));
  }

  private Reply route(IncomingRequest request) {
    var handler = handlers.get(request.path());
    if (handler == null || !request.method().equals("POST")) {
      return Reply.error(404, "Not found");
    }
    try {
      return handler.apply(request);
    } catch (LedgerUnavailable | KubernetesClientException e) {
      log.warn("Cannot answer {} for the access proxy: {}", request.path(), e.getMessage());
      return Reply.error(503, "The ledger or the API server is unavailable");
    }
  }

  private static <M> Function<IncomingRequest, Reply> answering(
      Class<M> message, Function<M, ?> handler, int maxBytes) {
    var reader = Json.PLAIN.readerFor(message);
    return request ->
        Reply.ok(handler.apply(message.cast(parse(reader, request.body().bytes(maxBytes)))));
  }

  private static Object parse(ObjectReader reader, byte[] body) {
    try {
      Object message = reader.readValue(body);
      if (message != null) {
        return message;
      }
    } catch (IOException e) {
      // Not its text, which may quote a credential.
      log.warn("The access proxy sent an unreadable {}", reader.getValueType().getTypeName());
    }
    throw Refusal.of(400, "The body is not the message of this path");
  }
}
