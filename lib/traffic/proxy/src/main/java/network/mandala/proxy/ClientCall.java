package network.mandala.proxy;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.AttributeKey;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client's request, and the way back to the client. */
public final class ClientCall {
  /** Marks a connection whose last answer was given. */
  static final AttributeKey<Boolean> CLOSING = AttributeKey.valueOf("mandala.closing");

  private static final long TO_LEAVE_MILLIS = 2_000;

  private final HttpServerRequest request;
  private final Mode mode;
  private final HttpHead head;
  private final Channel channel;
  private final Body body;
  private final Promise<Void> left = Promise.promise();
  private boolean expectsContinue;
  private boolean closing;
  private boolean unframed;

  ClientCall(HttpServerRequest request, Mode mode) {
    this.request = request;
    this.mode = mode;
    var sent =
        request.decoderResult().isSuccess()
            ? HttpHead.of(request.method().name(), request.uri(), request.headers())
            : new HttpHead("", "", List.of());
    // Vert.x upgrades only a GET. Others are served as they are, as when Java offers h2c with a
    // POST.
    boolean upgrades =
        sent.has("upgrade")
            && sent.method().equals("GET")
            && !sent.hasBody()
            && header("connection").contains("upgrade");
    head = upgrades ? sent.endToEnd() : sent.endToEnd().without("upgrade");
    channel = Channels.of(request.connection());
    body = new Body(request, channel);
    expectsContinue = !isTransparent() && head.hasBody() && header("expect").equals("100-continue");
    unframed = request.version() == HttpVersion.HTTP_1_0;
    closing = unframed || isTransparent();
    request.response().closeHandler(_ -> left.tryComplete());
    request.response().exceptionHandler(_ -> left.tryComplete());
  }

  /** Why it cannot be passed on, whatever the origin. Ask this first. */
  public Optional<ErrorResponse> fault() {
    return Optional.ofNullable(
        switch (request.decoderResult().cause()) {
          case null -> ambiguity().map(text -> ErrorResponse.of(400, text)).orElse(null);
          case TimeoutException _ -> ErrorResponse.of(408, "the request timed out");
          case TooLongHttpLineException _ -> ErrorResponse.of(414, "the target is too long");
          case TooLongHttpHeaderException _ -> ErrorResponse.of(431, "the headers are too large");
          default -> ErrorResponse.of(400, "not a valid HTTP/1.1 request");
        });
  }

  private Optional<String> ambiguity() {
    if (authority().isEmpty() || headers().getAll("host").size() > 1) {
      return Optional.of("a request must have exactly one valid Host header");
    }
    if (head.method().equals("CONNECT")
        || head.target().chars().anyMatch(c -> c <= ' ' || c == 0x7f)) {
      return Optional.of("the request's target must be a path that begins with a slash");
    }
    if (head.has("transfer-encoding")
        && (head.has("content-length") || !header("transfer-encoding").equals("chunked"))) {
      return Optional.of("the only transfer coding is chunked, without a Content-Length");
    }
    return Optional.empty();
  }

  private String header(String name) {
    return String.join(",", headers().getAll(name)).toLowerCase(Locale.ROOT);
  }

  /** What may be passed on. It has no hop-by-hop header but the Upgrade of a possible upgrade. */
  public HttpHead head() {
    return head;
  }

  /** All headers, as they were sent. */
  public MultiMap headers() {
    return request.headers();
  }

  /** The Host header; empty unless it is valid. */
  public String authority() {
    return Objects.toString(request.authority(), "");
  }

  /** In lowercase, without a port. */
  public String host() {
    return request.authority().host().toLowerCase(Locale.ROOT);
  }

  public InetAddress peer() {
    return ((InetSocketAddress) channel.remoteAddress()).getAddress();
  }

  /** Tells a client who waits for that to send it. */
  public Body body() {
    if (expectsContinue) {
      expectsContinue = false;
      request.response().writeContinue();
    }
    return body;
  }

  /** Completes when the client hangs up. */
  public Future<Void> left() {
    return left.future();
  }

  public boolean hasLeft() {
    return left.future().isComplete();
  }

  /** Makes the client open a new connection for its next request. */
  public void closeAfterAnswer() {
    closing = true;
  }

  boolean isTransparent() {
    return mode == Mode.TRANSPARENT;
  }

  /** Drops an interim answer that the client does not read, or an origin could pile them up. */
  void sendInterim(Consumer<HttpServerResponse> write) {
    var response = request.response();
    if (isTransparent() && !unframed && !response.headWritten() && !response.writeQueueFull()) {
      write.accept(response);
    }
  }

  /** Makes the end of the connection the end of an answer of unknown length. */
  void omitChunks() {
    unframed = true;
  }

  /** Sets the status and the headers, and sends nothing yet. */
  public HttpServerResponse begin(int status, List<HttpHead.Field> fields) {
    var response = request.response().setStatusCode(status);
    var headers = response.headers().clear();
    fields.forEach(field -> headers.add(field.name(), field.value()));
    // A client who was not told to continue may or may not send its body.
    closing |= expectsContinue;
    // Vert.x sets both headers itself, just before this handler.
    return response.headersEndHandler(
        _ -> {
          if (closing || status == 101) {
            headers.set("Connection", status == 101 ? "Upgrade" : "close");
          }
          if (unframed) {
            headers.remove("transfer-encoding");
          }
        });
  }

  void flushHead() {
    if (!request.response().headWritten() && !hasLeft()) {
      request.response().writeHead();
    }
  }

  public Future<Void> end(Buffer last) {
    if (closing) {
      channel.attr(CLOSING).set(true);
    }
    var ended = request.response().end(last);
    return closing ? ended.andThen(_ -> hangUp()) : ended;
  }

  /** Closing with unread data would reset the connection and lose the answer. */
  private void hangUp() {
    if (body.isReceived()) {
      abort();
    } else {
      var _ = ((DuplexChannel) channel).shutdownOutput();
      var timer = channel.eventLoop().schedule(this::abort, TO_LEAVE_MILLIS, MILLISECONDS);
      var _ = channel.closeFuture().addListener(_ -> timer.cancel(false));
    }
  }

  /** Answers 101, and copies both ways until one side ends. */
  Future<Void> tunnel(Body fromOrigin, Function<Buffer, Future<Void>> toOrigin) {
    return request
        .toNetSocket()
        .compose(
            socket -> {
              // Without a handler, a shutdown would not wait for it.
              socket.shutdownHandler(_ -> {});
              var ended = Promise.<Void>promise();
              new Body(socket, channel).copyTo(toOrigin).onComplete(_ -> ended.tryComplete());
              fromOrigin.copyTo(socket::write).onComplete(_ -> ended.tryComplete());
              return ended.future();
            })
        .andThen(_ -> abort());
  }

  public Future<Void> send(ErrorResponse answer) {
    return send(answer.code(), answer.headers(), answer.body());
  }

  /** Sends an answer of the proxy's own, or aborts if another has begun. Never fails. */
  public Future<Void> send(int status, List<HttpHead.Field> fields, byte[] content) {
    if (hasLeft() || request.response().headWritten()) {
      abort();
      return Future.succeededFuture();
    }
    begin(status, fields);
    return end(Buffer.buffer(content)).otherwiseEmpty();
  }

  /** Cuts the connection, so that the client does not take a part of an answer for all of it. */
  public void abort() {
    Channels.abort(channel);
  }

  /** Reads past what is left of the request, so that the connection can carry the next. */
  void finish() {
    body.discard();
    if (!request.response().ended()) {
      abort();
    }
  }
}
