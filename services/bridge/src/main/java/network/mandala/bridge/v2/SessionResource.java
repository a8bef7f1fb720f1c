package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import network.mandala.bridge.console.BrowserSession;
import network.mandala.bridge.console.BrowserSessions;
import network.mandala.bridge.console.ConsoleAddress;
import network.mandala.bridge.console.JdbiSignInLinks;
import network.mandala.bridge.console.SignIn;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.route.SessionCaller;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** Signs browsers in by a link or a signed request, and out. */
public record SessionResource(
    ConsoleAddress address,
    BrowserSessions sessions,
    JdbiSignInLinks links,
    Set<String> providerKeys) {
  private static final int MAX_BODY_BYTES = 16 << 10;
  private static final int LONGEST_CODE = 100;
  private static final int LONGEST_TOKEN = 200;

  /**
   * @param token only when it begins or is renewed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record SessionView(
      String token, String identityKey, boolean provider, String signedInAt, String expiresAt) {}

  private record BrowserView(
      String id,
      boolean current,
      String method,
      String userAgent,
      String address,
      String signedInAt,
      String lastUsedAt,
      String expiresAt) {}

  private record LinkView(String url, long validSeconds, boolean provider) {}

  /** The code is in the fragment, which browsers send to no server. */
  public Reply createLink(Call call) {
    var key = signingKey(call, new Fields(call.body()));
    var url = address.origin() + "/sign-in#code=" + links.create(key);
    return Reply.json(
        201, new LinkView(url, JdbiSignInLinks.LIFE.toSeconds(), providerKeys.contains(key)));
  }

  /** Lets the page name the identity before it signs in. */
  public Reply inspectLink(IncomingRequest request, Map<String, String> variables) {
    address.requireOn();
    var code = required(fields(request), "code", LONGEST_CODE);
    return Reply.ok(
        Map.of("identityKey", links.find(code).orElseThrow(SessionResource::staleLink)));
  }

  public Reply redeemLink(IncomingRequest request, Map<String, String> variables) {
    address.requireOn();
    var fields = fields(request);
    var renews = renews(fields);
    var code = required(fields, "code", LONGEST_CODE);
    var key = links.redeem(code).orElseThrow(SessionResource::staleLink);
    return begin(key, signIn(SignIn.Method.LINK, null, request), renews);
  }

  /** For a wallet or a key file. */
  public Reply create(Call call) {
    var agent = call.headers().getOrDefault("user-agent", "");
    var fields = new Fields(call.body());
    var renews = renews(fields);
    return begin(
        signingKey(call, fields),
        new SignIn(SignIn.Method.KEY, null, agent, call.remoteAddress()),
        renews);
  }

  public Reply get(Call call) {
    var session = session(call);
    return Reply.ok(view(null, call.actor(), session.signedInAt(), session.expiresAt()));
  }

  public Reply signOut(Call call) {
    return end(call, session(call).id());
  }

  /**
   * Asks for nothing but a token that the session has had: no valid session, and none of the key's
   * rate limit, which a stolen session could use up.
   */
  public Reply signOutByToken(IncomingRequest request, Map<String, String> variables) {
    sessions.signOut(required(fields(request), "token", LONGEST_TOKEN));
    return Reply.ok(Map.of());
  }

  public Reply list(Call call) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    var browsers = sessions.of(call.identity().hex()).stream().map(one -> view(one, call));
    return Reply.ok(new Page<>(browsers.toList(), null));
  }

  public Reply delete(Call call) {
    return end(call, number(call, "session"));
  }

  private Reply end(Call call, long id) {
    if (!sessions.end(call.identity().hex(), id)) {
      throw Problem.of(ProblemType.NOT_FOUND, "You have no session " + id + ": it has ended");
    }
    return Reply.ok(Map.of("removed", Long.toString(id)));
  }

  /** The token that the browser has already; null: none. */
  static String renews(Fields fields) {
    return fields.text("renews", LONGEST_TOKEN).orElse(null);
  }

  Reply begin(String identityKey, SignIn signIn, String renews) {
    var begun =
        renews == null
            ? sessions.begin(identityKey, signIn)
            : sessions.renew(renews, identityKey, signIn);
    var session = begun.session();
    return Reply.json(
            201, view(begun.token(), identityKey, session.signedInAt(), session.expiresAt()))
        .with("cache-control", "no-store");
  }

  static SignIn signIn(SignIn.Method method, Long passkeyId, IncomingRequest request) {
    return new SignIn(
        method, passkeyId, request.header("user-agent").orElse(""), request.remoteAddress());
  }

  /** The body of an unsigned request. */
  static Fields fields(IncomingRequest request) {
    return new Fields(JsonBody.parseObject(request.body().bytes(MAX_BODY_BYTES)));
  }

  static long number(Call call, String variable) {
    var text = call.variable(variable);
    if (!text.matches("[0-9]{1,18}")) {
      throw Problem.of(
          ProblemType.NOT_FOUND, "You have no %s %s".formatted(variable, Fields.shortened(text)));
    }
    return Long.parseLong(text);
  }

  private static boolean isCurrent(BrowserSession session, Call call) {
    return call.session() != null && call.session().id() == session.id();
  }

  /** A session that could begin another would never end. */
  private String signingKey(Call call, Fields fields) {
    address.requireOn();
    fields.failIfAnythingIsWrong();
    if (call.session() != null) {
      throw Problem.of(
          ProblemType.FORBIDDEN, "A session cannot begin another: sign this request with the key");
    }
    return call.identity().hex();
  }

  private static SessionCaller session(Call call) {
    if (call.session() == null) {
      throw Problem.of(
          ProblemType.NOT_FOUND, "This request has no session: send a session's bearer token");
    }
    return call.session();
  }

  /** Reads the last member of a body, and refuses if any was wrong. */
  private static String required(Fields fields, String name, int longest) {
    fields.require(name);
    var text = fields.text(name, longest);
    fields.failIfAnythingIsWrong();
    return text.orElseThrow();
  }

  private static Refusal staleLink() {
    return Problem.of(
        ProblemType.UNAUTHENTICATED,
        "This link was used or is more than a minute old: run 'mandala console' again");
  }

  private SessionView view(String token, String key, Instant signedInAt, Instant expiresAt) {
    return new SessionView(
        token, key, providerKeys.contains(key), signedInAt.toString(), expiresAt.toString());
  }

  private static BrowserView view(BrowserSession session, Call call) {
    return new BrowserView(
        Long.toString(session.id()),
        isCurrent(session, call),
        session.signIn().method().name().toLowerCase(Locale.ROOT),
        session.signIn().userAgent(),
        session.signIn().address(),
        session.signedInAt().toString(),
        session.lastUsedAt().toString(),
        session.expiresAt().toString());
  }
}
