package network.mandala.activator.access;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessRequest;
import network.mandala.proxy.HttpHead;

/** A caller's request, and the way back to the caller. */
final class IncomingCall {
  /** Of all headers but a wallet's payment. */
  private static final int MAX_HEADER_BYTES = HttpHead.LARGEST;

  private static final long TO_LEAVE_MILLIS = 2_000;

  private final HttpServerRequest request;
  private final AccessRequest head;
  private final Channel channel;
  private final Body body;
  private final List<HttpHead.Field> fields = new ArrayList<>();
  private final Promise<Void> left = Promise.promise();
  private int headerBytes;
  private boolean expectsContinue;
  private boolean closing;

  IncomingCall(HttpServerRequest request) {
    this.request = request;
    var authority = request.authority();
    head =
        new AccessRequest(
            request.method().name(),
            Objects.requireNonNullElse(request.uri(), ""),
            authority == null ? "" : authority.toString(),
            request.headers()::getAll);
    for (var header : request.headers()) {
      fields.add(new HttpHead.Field(header.getKey(), header.getValue()));
      headerBytes += header.getKey().length() + header.getValue().length();
    }
    channel = Channels.of(request.connection());
    body = new Body(request, channel);
    expectsContinue = hasBody() && head.header("expect").equalsIgnoreCase("100-continue");
    // The parser of a connection keeps the room that its largest head took.
    closing = request.version() == HttpVersion.HTTP_1_0 || headerBytes > MAX_HEADER_BYTES;
    request.response().closeHandler(_ -> left.tryComplete());
    request.response().exceptionHandler(_ -> left.tryComplete());
  }

  /** Why it cannot be passed on, whatever the agent. */
  Optional<Refusal> fault() {
    var coding = head.headers().apply("transfer-encoding");
    if (head.authority().isEmpty() || head.headers().apply("host").size() > 1) {
      return malformed(400, "a request must have exactly one valid Host header");
    }
    if (!head.hasValidTarget() || head.method().equals("CONNECT")) {
      return malformed(400, "the request's target must be a path that begins with a slash");
    }
    if (!coding.isEmpty() && !String.join(",", coding).equalsIgnoreCase("chunked")) {
      return malformed(400, "the only transfer coding is chunked");
    }
    if (headerBytes - head.header("x-bsv-payment").length() > MAX_HEADER_BYTES) {
      return malformed(431, "the headers are larger than " + MAX_HEADER_BYTES + " bytes");
    }
    return Optional.empty();
  }

  private Optional<Refusal> malformed(int status, String text) {
    closing = true;
    return Optional.of(Refusal.of(Outcome.MALFORMED, status, text));
  }

  AccessRequest head() {
    return head;
  }

  List<HttpHead.Field> fields() {
    return fields;
  }

  int headerBytes() {
    return headerBytes;
  }

  /** In lowercase, without a port. */
  String host() {
    return request.authority().host().toLowerCase(Locale.ROOT);
  }

  String peerAddress() {
    return request.remoteAddress().hostAddress();
  }

  /** The last one that was forwarded, since a caller can make up those before it. */
  String clientAddress() {
    var all = String.join(",", head.headers().apply("x-forwarded-for"));
    var last = all.substring(all.lastIndexOf(',') + 1).strip();
    return last.isEmpty() || last.length() > 64 ? peerAddress() : last;
  }

  /** The client's address; of IPv6 its /64, since whoever has one address there has all. */
  String clientNetwork() {
    var address = clientAddress();
    var bytes = NetUtil.createByteArrayFromIpAddressString(address);
    return bytes == null || bytes.length == 4 || address.contains(".")
        ? address
        : HexFormat.of().formatHex(bytes, 0, 8);
  }

  boolean hasBody() {
    var length = head.header("content-length");
    return length.isEmpty() ? !head.header("transfer-encoding").isEmpty() : !length.equals("0");
  }

  boolean isWebSocket() {
    return head.isWebSocket()
        && !hasBody()
        && head.header("connection").toLowerCase(Locale.ROOT).contains("upgrade");
  }

  /** Tells a caller who waits for that to send it. */
  Body body() {
    if (expectsContinue) {
      expectsContinue = false;
      request.response().writeContinue();
    }
    return body;
  }

  /** Completes when the caller hangs up. */
  Future<Void> left() {
    return left.future();
  }

  boolean hasLeft() {
    return left.future().isComplete();
  }

  /** Makes the caller open a new connection for its next request. */
  void closeAfterAnswer() {
    closing = true;
  }

  /** Sets the status and the headers, and sends nothing yet. */
  HttpServerResponse begin(int status, List<HttpHead.Field> headers) {
    var response = request.response().setStatusCode(status);
    headers.forEach(field -> response.headers().add(field.name(), field.value()));
    // A caller who was not told to continue may or may not send its body.
    closing |= expectsContinue;
    if (closing && status != 101) {
      response.putHeader("Connection", "close");
    }
    return response;
  }

  /** Sends the head before the first byte of a body of unknown length, as streams need it. */
  void flushHead() {
    if (request.version() != HttpVersion.HTTP_1_0) {
      request.response().writeHead();
    }
  }

  Future<Void> end(Buffer last) {
    var ended = request.response().end(last);
    if (closing) {
      // Closing with unread data would reset the connection and lose the answer.
      long millis = body.isReceived() ? 1 : TO_LEAVE_MILLIS;
      var vertx = Vertx.currentContext().owner();
      ended.onComplete(_ -> vertx.setTimer(millis, _ -> Channels.abort(channel)));
    }
    return ended;
  }

  /** Answers 101, and copies both ways until one side ends. */
  Future<Void> tunnel(Body fromAgent, Function<Buffer, Future<Void>> toAgent) {
    return request
        .toNetSocket()
        .compose(
            socket -> {
              // Without a handler, a shutdown would not wait for it.
              socket.shutdownHandler(_ -> {});
              var ended = Promise.<Void>promise();
              new Body(socket, channel).copyTo(toAgent).onComplete(_ -> ended.tryComplete());
              fromAgent.copyTo(socket::write).onComplete(_ -> ended.tryComplete());
              return ended.future();
            })
        .andThen(_ -> Channels.abort(channel));
  }

  /** An answer of the proxy's own, or an abort if another has begun. */
  void send(Answer answer, List<HttpHead.Field> more) {
    if (hasLeft()) {
      return;
    }
    if (request.response().headWritten()) {
      abort();
      return;
    }
    request.response().headers().clear();
    var headers = new ArrayList<>(AnswerHeaders.ofProxy(answer, head));
    headers.addAll(more);
    begin(answer.status(), headers);
    end(answer.body() == null ? Buffer.buffer() : Buffer.buffer(answer.body()));
  }

  /** So that the caller does not take a part of an answer for all of it. */
  void abort() {
    Channels.abort(channel);
  }

  /** Reads past what is left of the request, so that the connection can carry the next. */
  void finish() {
    body.discard();
  }
}
