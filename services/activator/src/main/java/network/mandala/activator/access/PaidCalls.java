package network.mandala.activator.access;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Map;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Call;
import network.mandala.access.AccessApi.Held;
import network.mandala.access.AccessApi.Settle;
import network.mandala.access.AccessApi.Settled;
import network.mandala.activator.access.Reservations.Admission;
import network.mandala.activator.access.Reservations.Terms;
import network.mandala.proxy.Forwarding;

/** Calls that are paid from a project's balance: reserve, ask the agent, answer, charge. */
record PaidCalls(
    Bridge bridge,
    CheckLimits limits,
    AgentCall.Shared shared,
    Reservations reservations,
    Settlements settlements) {
  private static final int MAX_KEY_LENGTH = 256;

  /** By then, every replica has returned what it had reserved and did not use. */
  private static final Duration UNTIL_RETURNED = AccessApi.RESERVATION_LIFETIME.plusSeconds(1);

  /** The hold comes first, because only a caller who can pay may wake the agent. */
  Future<Outcome> serve(IncomingCall call, CalledAgent agent, Call priced, String key) {
    if (key.length() > MAX_KEY_LENGTH) {
      return Future.failedFuture(Refusal.of(Outcome.UNAUTHENTICATED, 401, "This is no API key."));
    }
    var terms =
        new Terms(
            Secrets.hash(priced.target(), "key", key), priced.pricedPath(), priced.priceSatoshis());
    return limits
        .check(
            priced.target().project(),
            call.clientAddress(),
            terms.credential(),
            () -> admit(terms, priced, key),
            admitted -> admitted.held().refusal())
        .compose(admitted -> forward(call, agent, priced.id(), terms, admitted));
  }

  private Future<Admission> admit(Terms terms, Call priced, String key) {
    return reservations
        .admit(terms, priced, key)
        .compose(
            first -> {
              var refusal = first.held().refusal();
              return refusal != null
                      && AllowanceRefusals.code(refusal).equals(AccessApi.FUNDS_RESERVED)
                  ? shared
                      .vertx()
                      .timer(UNTIL_RETURNED.toMillis())
                      .compose(_ -> reservations.admit(terms, priced, key))
                  : Future.succeededFuture(first);
            });
  }

  /**
   * @throws Refusal unless the bridge lets the call through
   */
  static Grant grant(Held held, byte[] signedBody) {
    if (held.refusal() != null) {
      throw Refusal.ofBridge(held.refusal());
    }
    if (held.caller() == null) {
      throw Refusal.of(Outcome.UNCHECKED, 503, "access cannot be checked now; try again later");
    }
    return new Grant(held.caller(), held.heldSatoshis(), signedBody);
  }

  private Future<Outcome> forward(
      IncomingCall call, CalledAgent agent, String id, Terms terms, Admission admitted) {
    var grant = grant(admitted.held(), null);
    var forwarded = new AgentCall(shared, call, agent, grant);
    return forwarded
        .ask()
        .transform(
            asked ->
                settle(id, terms, admitted, asked)
                    .compose(
                        receipt -> {
                          if (asked.failed()) {
                            return Future.failedFuture(asked.cause());
                          }
                          var fields =
                              AnswerHeaders.unframedWhilePaying(
                                  AnswerHeaders.plus(asked.result().fields(), receipt),
                                  call.head());
                          return forwarded.relay(
                              AnswerHeaders.readableByPages(
                                  AnswerHeaders.forOneCaller(fields), call.head()));
                        }))
        .andThen(_ -> forwarded.close())
        .andThen(_ -> settlements.end(admitted.reservation(), id));
  }

  /** The headers to add. An answer that cannot be charged is withheld. */
  private Future<Map<String, String>> settle(
      String id, Terms terms, Admission admitted, AsyncResult<Forwarding.Reply> asked) {
    if (admitted.held().heldSatoshis() == 0) {
      return Future.succeededFuture(Map.of());
    }
    boolean capture = asked.succeeded() && asked.result().status() < 500;
    var reservation = admitted.reservation();
    if (reservation != null && capture) {
      reservations.countSuccess(terms);
      return Future.succeededFuture(
          Map.of(AccessApi.RECEIPT, settlements.succeed(reservation, id)));
    }
    if (reservation != null) {
      return settlements.fail(reservation).map(Map.of());
    }
    // An earlier bridge gives the receipt only when it charges.
    var settled = bridge.settle(AccessApi.SETTLE, new Settle(id, capture));
    // A hold that was not released expires.
    return capture ? settled.map(PaidCalls::receipt) : settled.otherwiseEmpty().map(Map.of());
  }

  /**
   * @throws Refusal if the bridge replaces the answer
   */
  static Map<String, String> receipt(Settled settled) {
    if (settled.refusal() != null) {
      throw Refusal.ofBridge(settled.refusal());
    }
    return settled.headers();
  }
}
