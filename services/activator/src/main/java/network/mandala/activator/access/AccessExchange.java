package network.mandala.activator.access;

import io.vertx.core.Future;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mandala.access.AccessApi.Call;
import network.mandala.access.AccessApi.Identify;
import network.mandala.access.AccessApi.Target;
import network.mandala.access.AccessDecision;
import network.mandala.activator.access.AgentDirectory.InternalCall;
import network.mandala.activator.access.AgentDirectory.UnknownCaller;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.PathPrice;
import network.mandala.proxy.Blocking;
import network.mandala.proxy.HttpHead.Field;
import network.mandala.proxy.ProxyServer;
import network.mandala.runtime.ConnectionShares;

/**
 * Takes a request from its head to its answer. What is not served fails with a {@link Refusal}.
 *
 * <p>The proxy answers CORS preflights itself, or they would be free calls.
 */
final class AccessExchange {
  private final AgentDirectory directory;
  private final Clock clock;
  private final long holdSeconds;
  private final AgentCall.Shared shared;
  private final Members members;
  private final SignIns signIns;
  private final Settlements settlements;
  private final PaidCalls paid;
  private final SignedCalls signed;
  private final RefusedPayments refusedPayments;

  /** By source address, since a lookup waits for a pod that is not known yet. */
  private final ConnectionShares lookups;

  AccessExchange(
      ProxyServer server,
      AccessSettings settings,
      AgentDirectory directory,
      PaymentStore payments,
      Clock clock) {
    var vertx = server.vertx();
    this.directory = directory;
    this.clock = clock;
    holdSeconds = settings.holdSeconds();
    shared =
        new AgentCall.Shared(
            vertx,
            server.origins(),
            new ConnectionShares(settings.mostRequests()),
            settings.longestPaidAnswer());
    lookups = new ConnectionShares(settings.mostRequests());
    var bridge = new Bridge(vertx, settings, clock);
    var limits = new CheckLimits(clock);
    members = new Members(bridge, limits, clock);
    signIns = new SignIns(bridge, limits);
    settlements = new Settlements(vertx, bridge, clock);
    var reservations = new Reservations(bridge, settlements, clock);
    paid = new PaidCalls(bridge, limits, shared, reservations, settlements);
    var stored = new StoredPayments(vertx, bridge, payments, clock);
    signed = new SignedCalls(bridge, limits, shared, reservations, settlements, stored);
    refusedPayments = new RefusedPayments(vertx, stored, clock);
  }

  /** Any thread may call it. */
  void beginDrain() {
    settlements.beginDrain();
  }

  /** Charges what was answered and returns what is reserved. Any thread may call it. */
  Future<Void> settleAll() {
    return Future.future(
        done -> shared.vertx().runOnContext(_ -> settlements.settleAll().onComplete(done)));
  }

  /** A request that the ingress controller passes on. */
  Future<Outcome> fromOutside(IncomingCall call) {
    return Future.succeededFuture(call)
        .compose(this::route)
        .recover(
            failure -> refusedPayments.credit(call).compose(_ -> Future.failedFuture(failure)));
  }

  private Future<Outcome> route(IncomingCall call) {
    var agent = directory.find(call.client().host()).orElseThrow(Refusal::unknownHost);
    requireRunning(call, agent);
    var policy = agent.policy();
    if (policy.isEmpty()) {
      return forward(call, agent, Grant.ANONYMOUS, UnaryOperator.identity());
    }
    var target = new Target(policy.get().project(), agent.name(), call.client().host());
    return Future.succeededFuture(AccessDecision.decide(policy.get(), call.head()))
        .compose(decision -> act(decision, call, agent, target))
        .recover(
            failure ->
                Future.failedFuture(
                    policy.get().access() == Access.MEMBERS && failure instanceof Refusal refusal
                        ? refusal.withResourceMetadata(call.head())
                        : failure));
  }

  /** A request of a tenant's pod, which calls the agents of its project for free. */
  Future<Outcome> fromPod(IncomingCall call) {
    return resolve(call)
        .compose(
            found -> {
              var internal = found.orElseThrow(Refusal::unknownHost);
              requireRunning(call, internal.agent());
              if (internal.agent().policy().isEmpty()) {
                // Its Service leads to its pods again, but only for new connections.
                call.client().closeAfterAnswer();
              }
              var grant = Grant.free(internal.caller());
              return forward(call, internal.agent(), grant, UnaryOperator.identity());
            });
  }

  private Future<Outcome> act(
      AccessDecision decision, IncomingCall call, CalledAgent agent, Target target) {
    return switch (decision) {
      case AccessDecision.Open() ->
          forward(
              call,
              agent,
              Grant.ANONYMOUS,
              fields -> AnswerHeaders.unframedWhilePaying(fields, call.head()));
      case AccessDecision.Malformed(var problem) ->
          throw Refusal.of(Outcome.MALFORMED, 400, problem);
      case AccessDecision.Closed() -> throw Refusal.unknownHost();
      case AccessDecision.Unauthenticated() -> throw Refusal.unauthenticated();
      case AccessDecision.PaymentRequired(var price) ->
          throw Refusal.paymentRequired(target, price, call.head(), "");
      case AccessDecision.ConfirmPayment(var price) ->
          throw new Refusal(
              Outcome.PAYMENT_REQUIRED, PricePages.confirmation(call.head(), price.satoshis()));
      case AccessDecision.Preflight() -> {
        call.send(AnswerHeaders.preflight(call.head()), List.of());
        yield Future.succeededFuture(Outcome.ANSWERED);
      }
      case AccessDecision.DescribeResource(var resource) ->
          signIns.describe(call, target, resource);
      case AccessDecision.Handshake() -> signed.handshake(call, target);
      case AccessDecision.BeginSignIn(var returnTo) -> signIns.begin(call, target, returnTo);
      case AccessDecision.BeginAllowance wanted -> signIns.beginAllowance(call, target, wanted);
      case AccessDecision.FinishSignIn(var code) -> signIns.finish(call, target, code);
      case AccessDecision.CheckToken(var token) -> {
        var message = new Identify(target, token, null);
        yield members
            .identify(message, call)
            .compose(caller -> forwardMember(call, agent, message, caller, forBearer(call)));
      }
      case AccessDecision.CheckCookie(var cookie, var otherwise) -> {
        var message = new Identify(target, null, cookie);
        yield members
            .identify(message, call)
            .compose(
                caller -> forwardMember(call, agent, message, caller, AnswerHeaders::forOneCaller),
                failure ->
                    hasEnded(failure, otherwise)
                        ? act(otherwise, call, agent, target)
                        : Future.failedFuture(failure));
      }
      case AccessDecision.PayByKey(var key, var price) ->
          pay(call, agent, priced(target, price), key);
      case AccessDecision.PayByAllowance(var cookie, var price) ->
          pay(call, agent, priced(target, price), cookie)
              .recover(
                  failure ->
                      Future.failedFuture(
                          AllowanceRefusals.explain(failure, target, price, call.head())));
      case AccessDecision.CheckSignature(var price, var membersOnly) ->
          signed.serve(call, agent, priced(target, price), membersOnly);
    };
  }

  private Future<Outcome> pay(IncomingCall call, CalledAgent agent, Call priced, String key) {
    var served = paid.serve(call, agent, priced, key);
    // Any other answer is paid for as a whole, and is delivered.
    return call.isWebSocket()
        ? watched(served, call, () -> members.identifyKey(priced.target(), key, call))
        : served;
  }

  /** Whether a refused cookie counts as none. A new sign-in would not help a former member. */
  private static boolean hasEnded(Throwable failure, AccessDecision otherwise) {
    return failure instanceof Refusal refusal
        && refusal.outcome() == Outcome.UNAUTHENTICATED
        && (refusal.answer().status() == 401
            || otherwise instanceof AccessDecision.PaymentRequired);
  }

  private static UnaryOperator<List<Field>> forBearer(IncomingCall call) {
    return fields -> AnswerHeaders.readableByPages(AnswerHeaders.forOneCaller(fields), call.head());
  }

  private Call priced(Target target, PathPrice price) {
    return new Call(Secrets.random(), target, price.path(), price.satoshis(), holdSeconds);
  }

  private Future<Outcome> forward(
      IncomingCall call, CalledAgent agent, Grant grant, UnaryOperator<List<Field>> headers) {
    var forwarded = new AgentCall(shared, call, agent, grant);
    return forwarded
        .ask()
        .compose(reply -> forwarded.relay(headers.apply(reply.fields())))
        .andThen(_ -> forwarded.close());
  }

  private Future<Outcome> forwardMember(
      IncomingCall call,
      CalledAgent agent,
      Identify message,
      String caller,
      UnaryOperator<List<Field>> headers) {
    var exchange = forward(call, agent, Grant.free(caller), headers);
    // The proof of a kubeconfig lasts two minutes, and says nothing about the role afterward.
    return caller.startsWith("kubectl:")
        ? exchange
        : watched(exchange, call, () -> members.identify(message, call));
  }

  private Future<Outcome> watched(
      Future<Outcome> exchange, IncomingCall call, Supplier<Future<?>> check) {
    return CredentialWatch.during(exchange, call, check, shared.vertx(), clock);
  }

  private static void requireRunning(IncomingCall call, CalledAgent agent) {
    var page = agent.suspension(call.head().header("accept"));
    if (page.isPresent()) {
      throw new Refusal(page.get().status() == 402 ? Outcome.UNPAID : Outcome.BLOCKED, page.get());
    }
  }

  private Future<Optional<InternalCall>> resolve(IncomingCall call) {
    var source = call.client().peer();
    var host = call.head().authority();
    var share = lookups.take(source.getHostAddress()).orElseThrow(Refusal::overShare);
    return Blocking.call(() -> directory.resolve(source, host))
        .andThen(_ -> share.close())
        .recover(
            failure ->
                Future.failedFuture(
                    failure instanceof UnknownCaller ? Refusal.unknownCaller(source) : failure));
  }
}
