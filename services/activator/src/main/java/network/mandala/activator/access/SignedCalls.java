package network.mandala.activator.access;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessApi.Call;
import network.mandala.access.AccessApi.Handshake;
import network.mandala.access.AccessApi.Held;
import network.mandala.access.AccessApi.HoldBySignature;
import network.mandala.access.AccessApi.Settle;
import network.mandala.access.AccessApi.SettleSigned;
import network.mandala.access.AccessApi.Settled;
import network.mandala.access.AccessApi.SignedRequest;
import network.mandala.access.AccessApi.Target;
import network.mandala.proxy.HttpHead;
import network.mandala.proxy.HttpHead.Field;
import network.mandala.runtime.ConnectionShares;

/** Calls of BRC-104 clients. The bridge verifies each, takes its payment and signs its answer. */
final class SignedCalls {
  private static final int MAX_HANDSHAKE_BYTES = 32 * 1024;
  private static final Duration FOR_A_BODY = Duration.ofMinutes(1);

  private final Bridge bridge;
  private final CheckLimits limits;
  private final AgentCall.Shared shared;
  private final Reservations reservations;
  private final Settlements settlements;
  private final StoredPayments stored;

  /** By client network, because a body is read before anything is known about its sender. */
  private final ConnectionShares ofStrangers = Buffered.pool();

  /** By project, for sessions that the bridge has accepted. */
  private final ConnectionShares ofAccepted = Buffered.pool();

  /** By project. Apart, so that no upload costs an agent the answer that it has worked for. */
  private final ConnectionShares ofAnswers = Buffered.pool();

  /** The agent's answer or the proxy's own, before it is signed. */
  private record Unsigned(Outcome outcome, int status, List<Field> fields, byte[] body) {}

  SignedCalls(
      Bridge bridge,
      CheckLimits limits,
      AgentCall.Shared shared,
      Reservations reservations,
      Settlements settlements,
      StoredPayments stored) {
    this.bridge = bridge;
    this.limits = limits;
    this.shared = shared;
    this.reservations = reservations;
    this.settlements = settlements;
    this.stored = stored;
  }

  Future<Outcome> handshake(IncomingCall call, Target target) {
    var address = call.clientAddress();
    var network = call.clientNetwork();
    return withBody(
        call,
        new Buffered(() -> ofStrangers.take(network)),
        MAX_HANDSHAKE_BYTES,
        body ->
            limits
                .anonymous(
                    target.project(),
                    address,
                    () ->
                        bridge.askOnce(
                            AccessApi.HANDSHAKE,
                            new Handshake(target, address, body),
                            Answer.class))
                .onSuccess(answer -> call.send(answer, List.of()))
                .map(Outcome.ANSWERED));
  }

  Future<Outcome> serve(IncomingCall call, CalledAgent agent, Call priced, boolean membersOnly) {
    var headers = signed(HttpHead.of("", "", call.client().headers()).fields());
    if (headers.keySet().stream().anyMatch(name -> call.head().headers().apply(name).size() > 1)) {
      return Future.failedFuture(
          Refusal.of(Outcome.MALFORMED, 400, "a signed header is there more than once"));
    }
    var ofAnswer = new Buffered(() -> ofAnswers.take(priced.target().project()));
    boolean open = !membersOnly && priced.priceSatoshis() == 0;
    return withBody(
            call,
            forRequest(call, priced.target()),
            Buffered.MAX_BODY_BYTES,
            body ->
                hold(call, priced, membersOnly, headers, body)
                    .compose(
                        held -> {
                          var grant =
                              open && held.refusal() == null
                                  ? new Grant(null, 0, body)
                                  : PaidCalls.grant(held, body);
                          var reservation = reservations.adopt(priced, held).reservation();
                          return ask(call, agent, grant, ofAnswer)
                              .compose(
                                  answer -> signAndSend(call, priced, headers, answer, reservation))
                              .andThen(_ -> settlements.end(reservation, priced.id()));
                        }))
        .andThen(_ -> ofAnswer.close());
  }

  /** Anybody can get a session accepted, so a project's full share leaves a caller its own. */
  private Buffered forRequest(IncomingCall call, Target target) {
    var network = call.clientNetwork();
    return limits.isAccepted(session(call, target))
        ? new Buffered(() -> ofAccepted.take(target.project()).or(() -> ofStrangers.take(network)))
        : new Buffered(() -> ofStrangers.take(network));
  }

  /** Its nonce stands for the credential: only the bridge and the caller know it. */
  private static String session(IncomingCall call, Target target) {
    return Secrets.hash(target, "session", call.head().header("x-bsv-auth-your-nonce"));
  }

  private Future<Outcome> withBody(
      IncomingCall call, Buffered buffered, int maxBytes, Function<byte[], Future<Outcome>> then) {
    var tooLarge =
        Refusal.of(
            Outcome.MALFORMED,
            413,
            "the body of this signed request may have at most %d bytes: send it in parts"
                .formatted(maxBytes));
    var length = call.head().header("content-length");
    Future<byte[]> body;
    if (!length.isEmpty() && Long.parseLong(length) > maxBytes) {
      body = Future.failedFuture(tooLarge);
    } else if (!buffered.reserve(call.headerBytes())) {
      body = Future.failedFuture(Buffered.full());
    } else {
      var incoming = call.client().body();
      long timer = shared.vertx().setTimer(FOR_A_BODY.toMillis(), _ -> incoming.discard());
      call.client().left().onSuccess(_ -> incoming.discard());
      body =
          buffered
              .read(incoming, maxBytes, tooLarge)
              .andThen(_ -> shared.vertx().cancelTimer(timer))
              .recover(e -> Future.failedFuture(e instanceof Refusal ? e : Refusal.left()));
    }
    return body.compose(then).andThen(_ -> buffered.close());
  }

  private Future<Held> hold(
      IncomingCall call,
      Call priced,
      boolean membersOnly,
      Map<String, String> headers,
      byte[] body) {
    var head = call.head();
    var request = new SignedRequest(head.method(), head.path(), head.query(), headers, body);
    var message = new HoldBySignature(priced, membersOnly, request);
    return limits.check(
        priced.target().project(),
        call.clientAddress(),
        session(call, priced.target()),
        () ->
            stored
                .keepUnless(bridge.hold(message), call.payment(), call.clientNetwork())
                .onFailure(_ -> bridge.releaseInBackground(priced.id())),
        // Its 402 names the price to a caller whom it has verified, and whose payment follows.
        held -> held.refusal() == null || held.refusal().status() == 402 ? null : held.refusal());
  }

  /** Never fails: after the hold, an error too is settled and signed. */
  private Future<Unsigned> ask(
      IncomingCall call, CalledAgent agent, Grant grant, Buffered buffered) {
    var tooLarge =
        Refusal.of(
            Outcome.FAILED,
            502,
            "the answer to a signed request may have at most %d bytes: ask for it in parts"
                .formatted(Buffered.MAX_BODY_BYTES));
    var forwarded = new AgentCall(shared, call, agent, grant);
    return forwarded
        .ask()
        .compose(
            reply ->
                buffered
                    .read(reply.body(), Buffered.MAX_BODY_BYTES, tooLarge)
                    .map(
                        body -> new Unsigned(Outcome.PASSED, reply.status(), reply.fields(), body)))
        .otherwise(
            failure -> {
              var refusal = forwarded.refusal(failure);
              var answer = refusal.answer();
              var fields = AnswerHeaders.plus(List.of(), answer.headers());
              return new Unsigned(refusal.outcome(), answer.status(), fields, answer.body());
            })
        .andThen(_ -> forwarded.close());
  }

  private Future<Outcome> signAndSend(
      IncomingCall call,
      Call priced,
      Map<String, String> headers,
      Unsigned answer,
      Reservation reservation) {
    var ofRequest = new HashMap<>(headers);
    ofRequest.keySet().removeIf(name -> !name.startsWith("x-bsv-auth-"));
    boolean capture = answer.outcome() == Outcome.PASSED && answer.status() < 500;
    var message =
        new SettleSigned(
            new Settle(priced.id(), capture),
            priced.target(),
            ofRequest,
            new Answer(answer.status(), signed(answer.fields()), answer.body()));
    var signed =
        reservation == null
            ? bridge.settle(AccessApi.SETTLE_SIGNED, message)
            : bridge
                .settle(AccessApi.SIGN, message)
                .andThen(reply -> count(reservation, priced.id(), reply.result()));
    return signed.map(PaidCalls::receipt).compose(signature -> send(call, answer, signature));
  }

  /** The caller pays for an answer that has a receipt, also if the bridge has rewritten it. */
  private void count(Reservation reservation, String callId, Settled signed) {
    if (signed != null
        && (signed.refusal() == null ? signed.headers() : signed.refusal().headers())
            .containsKey(AccessApi.RECEIPT)) {
      settlements.succeed(reservation, callId);
    } else {
      reservation.fail();
    }
  }

  private Future<Outcome> send(IncomingCall call, Unsigned answer, Map<String, String> signature) {
    if (call.client().hasLeft()) {
      return Future.succeededFuture(Outcome.LEFT);
    }
    var fields = AnswerHeaders.forOneCaller(AnswerHeaders.plus(answer.fields(), signature));
    call.client().begin(answer.status(), AnswerHeaders.readableByPages(fields, call.head()));
    // Its memory counts until the caller has taken it.
    long timer =
        shared.vertx().setTimer(shared.longestPaidAnswer().toMillis(), _ -> call.client().abort());
    return call.client()
        .end(Buffer.buffer(answer.body()))
        .andThen(_ -> shared.vertx().cancelTimer(timer))
        .map(answer.outcome())
        .otherwise(Outcome.LEFT);
  }

  /** Those that a signature consists of or covers. Clients read repeated ones as one list. */
  private static Map<String, String> signed(List<Field> fields) {
    var headers = new HashMap<String, String>();
    for (var field : fields) {
      var name = field.name().toLowerCase(Locale.ROOT);
      if (name.startsWith("x-bsv-")
          || name.equals("authorization")
          || name.equals("content-type")) {
        headers.merge(name, field.value(), (first, second) -> first + ", " + second);
      }
    }
    return headers;
  }
}
