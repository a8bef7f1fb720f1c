package network.mandala.activator.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessApi.BeginSignIn;
import network.mandala.access.AccessApi.FinishSignIn;
import network.mandala.access.AccessApi.SignInAddress;
import network.mandala.access.AccessApi.SignedIn;
import network.mandala.access.AccessApi.Target;
import network.mandala.access.AccessDecision.BeginAllowance;
import network.mandala.access.ProtectedResource;
import network.mandala.access.SignInCookies;
import network.mandala.access.SignInCookies.Begun;
import network.mandala.http.Json;
import network.mandala.proxy.HttpHead.Field;

/** Sends a browser to the console, and gives it a cookie when it returns. */
record SignIns(Bridge bridge, CheckLimits limits) {

  Future<Outcome> begin(IncomingCall call, Target target, String returnTo) {
    return toConsole(call, target, returnTo, "");
  }

  Future<Outcome> beginAllowance(IncomingCall call, Target target, BeginAllowance wanted) {
    var prices = "&price=" + wanted.priceSatoshis() + "&highest=" + wanted.highestSatoshis();
    return toConsole(call, target, wanted.returnTo(), prices);
  }

  /** Names the issuer to an OAuth client. */
  Future<Outcome> describe(IncomingCall call, Target target, String resource) {
    return ask(call, target, () -> bridge.ask(AccessApi.ISSUER, target, SignInAddress.class))
        .map(
            issuer -> {
              if (issuer.url() == null) {
                throw Refusal.of(
                    Outcome.ANSWERED,
                    404,
                    "This provider has no console, which OAuth needs. Use a token from 'mandala token create --role caller'.");
              }
              var body = Json.bytes(ProtectedResource.metadata(resource, issuer.url()));
              return answer(
                  call, new Answer(200, Map.of("content-type", "application/json"), body));
            });
  }

  /** A second tab keeps the state of the first, which would otherwise fail. */
  private Future<Outcome> toConsole(
      IncomingCall call, Target target, String returnTo, String parameters) {
    var state = SignInCookies.begun(call.head()).map(Begun::state).orElseGet(Secrets::random);
    var message = new BeginSignIn(target, state);
    return ask(
            call, target, () -> bridge.ask(AccessApi.BEGIN_SIGN_IN, message, SignInAddress.class))
        .map(
            console -> {
              if (console.url() == null) {
                throw Refusal.of(
                    Outcome.UNAUTHENTICATED,
                    401,
                    "This provider has no console to sign in at. Send 'Authorization: Bearer"
                        + " mt_...' with a token from 'mandala token create --role caller', or pay a price with a key from 'mandala key create --max-price SATOSHIS --agent PROJECT/NAME --budget SATOSHIS'.");
              }
              var cookie = SignInCookies.setBegun(call.head(), new Begun(state, returnTo));
              return answer(call, redirection(console.url() + parameters), cookie);
            });
  }

  Future<Outcome> finish(IncomingCall call, Target target, String code) {
    var request = call.head();
    var begun = SignInCookies.begun(request);
    if (begun.isEmpty()) {
      // With a cookie, another tab has finished first.
      return SignInCookies.session(request).isPresent()
          ? Future.succeededFuture(answer(call, redirection("/")))
          : Future.failedFuture(
              Refusal.of(
                  Outcome.UNAUTHENTICATED,
                  400,
                  "This sign-in began in another browser or over ten minutes ago, or cookies are"
                      + " blocked. Open the agent's address again."));
    }
    var message = new FinishSignIn(target, code, begun.get().state());
    return ask(
            call, target, () -> bridge.askOnce(AccessApi.FINISH_SIGN_IN, message, SignedIn.class))
        .map(
            signedIn -> {
              if (signedIn.refusal() != null) {
                throw Refusal.ofBridge(signedIn.refusal());
              }
              var returnTo = begun.get().returnTo();
              return answer(
                  call,
                  signedIn.cookie().startsWith(AccessApi.ALLOWANCE_PREFIX)
                      ? PricePages.continuation(returnTo)
                      : redirection(returnTo),
                  SignInCookies.setSession(request, signedIn.cookie(), signedIn.lifetimeSeconds()),
                  SignInCookies.clearBegun(request));
            });
  }

  private <T> Future<T> ask(IncomingCall call, Target target, Supplier<Future<T>> question) {
    return limits.anonymous(target.project(), call.clientAddress(), question);
  }

  private static Answer redirection(String location) {
    return new Answer(302, Map.of("location", location, "referrer-policy", "no-referrer"), null);
  }

  private static Outcome answer(IncomingCall call, Answer answer, String... cookies) {
    List<Field> more = Stream.of(cookies).map(cookie -> new Field("Set-Cookie", cookie)).toList();
    call.send(answer, more);
    return Outcome.ANSWERED;
  }
}
