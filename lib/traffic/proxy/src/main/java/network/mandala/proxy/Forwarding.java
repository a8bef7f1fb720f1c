package network.mandala.proxy;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes one request to an origin, and its answer back: connect, send, relay, close. The first two
 * steps may be tried again, with another origin, while {@link #mayRepeat} holds.
 *
 * <p>It does not use {@code vertx-http-proxy}, whose version 5.2.3 buffers a whole WebSocket or
 * HTTP/1.0 stream for a client that reads nothing. That library also drops the body of a refused
 * upgrade, and turns a public response with {@code Expires: 0} into a 502. Vert.x itself upgrades
 * only a GET, drops a request's trailers, and turns interim responses other than 103 into 100.
 */
public final class Forwarding implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Forwarding.class);
  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

  /** For the answer to a paid upload that was given up. Without any, an abort would be free. */
  private static final long AFTER_AN_ABORT_MILLIS = 10_000;

  private final Vertx vertx = Vertx.currentContext().owner();
  private final Origins origins;
  private final ClientCall call;
  private final Duration longestAnswer;
  private boolean committed;
  private byte[] wholeBody;
  private HttpClientRequest request;
  private HttpClientResponse response;
  private Body answer;
  private boolean repeatable = true;
  private boolean sent;
  private boolean sentWhole;
  private long timer = -1;
  private boolean timedOut;

  /** The origin's answer, of which the client has nothing yet. */
  public record Reply(int status, HttpHead head, Body body) {
    public List<HttpHead.Field> fields() {
      return head.fields();
    }

    public Reply withHead(HttpHead other) {
      return new Reply(status, other, body);
    }
  }

  /**
   * @param longestAnswer how long the origin may take to begin its answer; zero sets no limit. On a
   *     transparent listener it counts from the last byte sent, and otherwise from the first.
   */
  public Forwarding(Origins origins, ClientCall call, Duration longestAnswer) {
    this.origins = origins;
    this.call = call;
    this.longestAnswer = longestAnswer;
    call.left().onSuccess(_ -> clientLeft());
  }

  /**
   * Makes it a request that is never sent twice, and stays with its origin if the client leaves.
   */
  public void commit() {
    committed = true;
  }

  /** Supplies a body that was read already. The time limit then covers the whole answer. */
  public void useBody(byte[] body) {
    wholeBody = body;
  }

  /**
   * Sends nothing yet, so after a failure it is safe to try another origin.
   *
   * @param owner a name for the origin's tenant and program; only they get the connection again
   */
  public Future<Void> connect(Endpoint origin, String owner) {
    disconnect();
    return (call.isTransparent() ? origins.fresh(origin) : origins.pooled(origin, owner))
        .onFailure(Forwarding::logBug)
        .map(
            opened -> {
              request = opened.exceptionHandler(_ -> {});
              sentWhole = false;
              return null;
            });
  }

  /** Sends this head and the client's body. */
  public Future<Reply> send(HttpHead head) {
    if (!mayRepeat()) {
      return Future.failedFuture("nobody waits for the answer");
    }
    sent = true;
    repeatable = !committed && head.isRepeatable();
    request.setMethod(HttpMethod.valueOf(head.method())).setURI(ascii(head.target()));
    head.fields().forEach(field -> request.headers().add(field.name(), field.value()));
    request.continueHandler(_ -> interim(HttpServerResponse::writeContinue));
    request.earlyHintsHandler(hints -> interim(client -> client.writeEarlyHints(hints)));
    if (call.isTransparent()) {
      request.putHeader("Connection", "close");
    }
    startTimer();
    if (head.has("upgrade")) {
      request.putHeader("Connection", "Upgrade").connect();
    } else if (!head.hasBody()) {
      endRequest();
    } else if (wholeBody != null) {
      request.write(Buffer.buffer(wholeBody));
      endRequest();
    } else {
      request.setChunked(head.has("transfer-encoding")).writeHead();
      call.body().copyTo(this::upload).onSuccess(_ -> endRequest());
    }
    return request.response().compose(received -> receive(received, head));
  }

  private Future<Void> upload(Buffer piece) {
    startTimer();
    return request.write(piece);
  }

  private void endRequest() {
    sentWhole = true;
    var ended = request.end();
    if (call.hasLeft() && !committed) {
      ended.onComplete(_ -> disconnect());
    }
  }

  private void interim(Consumer<HttpServerResponse> write) {
    repeatable = false;
    startTimer();
    call.sendInterim(write);
  }

  private Future<Reply> receive(HttpClientResponse received, HttpHead asked) {
    repeatable = false;
    int status = received.statusCode();
    var codings = String.join(",", received.headers().getAll("transfer-encoding"));
    if (!(codings.isEmpty()
            || codings.equalsIgnoreCase("chunked")
            || codings.equalsIgnoreCase("identity"))
        || status > 999
        || (status < 200 && !(status == 101 && asked.has("upgrade")))) {
      received.exceptionHandler(_ -> {});
      disconnect();
      return Future.failedFuture("the answer has an unusable status or transfer coding");
    }
    if (wholeBody == null) {
      vertx.cancelTimer(timer);
    }
    response = received;
    answer = new Body(status == 101 ? received.netSocket() : received, channel());
    var head = HttpHead.of("", "", received.headers()).endToEnd().without("transfer-encoding");
    if (codings.equalsIgnoreCase("chunked")) {
      head = head.without("content-length");
    } else if (call.isTransparent()) {
      call.omitChunks();
    }
    return Future.succeededFuture(new Reply(status, head, answer));
  }

  /**
   * Passes the answer on with these headers. Fails, and aborts the call, if either side cuts it.
   */
  public Future<Void> relay(List<HttpHead.Field> fields) {
    if (call.hasLeft()) {
      return Future.failedFuture("the client left");
    }
    int status = response.statusCode();
    var client = call.begin(status, fields);
    if (status == 101) {
      return call.tunnel(answer, response.netSocket()::write);
    }
    // Vert.x knows a 304 only with its usual words.
    if (call.isTransparent() && status != 304) {
      client.setStatusMessage(response.statusMessage());
    }
    boolean empty = status == 204 || status == 304 || call.head().method().equals("HEAD");
    if (!empty && (call.isTransparent() || !client.headers().contains("content-length"))) {
      // The first event of a stream may be far off.
      client.writeHead();
    } else if (!empty && committed) {
      // Its head has the receipt. A body that came with it is written first, which saves a packet.
      vertx.runOnContext(_ -> call.flushHead());
    }
    call.left().onSuccess(_ -> answer.discard());
    return answer.copyTo(client::write).compose(_ -> end(client)).onFailure(_ -> call.abort());
  }

  private Future<Void> end(HttpServerResponse client) {
    if (call.isTransparent()) {
      client.trailers().addAll(response.trailers());
    }
    return call.end(Buffer.buffer(0));
  }

  /**
   * Whether another try does no harm and is of use. On a transparent listener, a request that came
   * whole is sent once even if its client has left, as a webhook's sender does during a cold start.
   */
  public boolean mayRepeat() {
    boolean owed =
        !sent && call.isTransparent() && !call.head().has("upgrade") && call.body().isReceived();
    return repeatable && !timedOut && (owed || !call.hasLeft());
  }

  public boolean hasTimedOut() {
    return timedOut;
  }

  Duration longestAnswer() {
    return longestAnswer;
  }

  private void startTimer() {
    if (longestAnswer.isPositive() && answer == null && (timer < 0 || call.isTransparent())) {
      vertx.cancelTimer(timer);
      timer = vertx.setTimer(longestAnswer.toMillis(), _ -> timeOut());
    }
  }

  private void timeOut() {
    timedOut = true;
    disconnect();
  }

  private void clientLeft() {
    if (!committed) {
      disconnect();
    } else if (!sentWhole && call.head().hasBody()) {
      // Most programs would wait for the rest of the body for ever.
      vertx.setTimer(
          AFTER_AN_ABORT_MILLIS,
          _ -> {
            if (!sentWhole) {
              disconnect();
            }
          });
    }
  }

  /** After a whole exchange a pooled connection is back in its pool, and may carry another. */
  private void disconnect() {
    boolean returned = !call.isTransparent() && sentWhole && answer != null && answer.isReceived();
    if (request != null && !returned) {
      Channels.abort(channel());
    }
  }

  /** Callers take any failure for an unreachable origin, which would hide a bug. */
  private static void logBug(Throwable failure) {
    if (!(failure instanceof IOException || failure instanceof VertxException)) {
      log.error("Connecting failed unexpectedly", failure);
    }
  }

  private Channel channel() {
    return Channels.of(request.connection());
  }

  /** Escapes the bytes outside ASCII, which Vert.x would encode twice. */
  private static String ascii(String target) {
    return NOT_ASCII
        .matcher(target)
        .replaceAll(c -> "%%%02X".formatted(c.group().charAt(0) & 0xff));
  }

  @Override
  public void close() {
    vertx.cancelTimer(timer);
    disconnect();
  }
}
