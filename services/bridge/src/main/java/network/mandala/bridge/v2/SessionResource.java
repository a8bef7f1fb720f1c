package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.Set;
import network.mandala.bridge.console.BrowserSession;
import network.mandala.bridge.console.BrowserSessions;
import network.mandala.bridge.console.ConsoleAddress;
import network.mandala.bridge.console.JdbiSignInLinks;
import network.mandala.bridge.console.SignIn;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.route.SessionCaller;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** Signs browsers in by a link or a signed request, and out. */
public record SessionResource(
    ConsoleAddress address,
    BrowserSessions sessions,
    JdbiSignInLinks links,
    Set<String> providerKeys) {
  private static final int LONGEST_CODE = 100;
  private static final String PROVIDER = "Whether the key may call /v2/provider.";
  static final int LONGEST_TOKEN = 200;
  static final String RENEWS =
      "A token that this browser has or had. If its session is valid and of the same key, it is renewed: it keeps its ID and its agents' cookies, and only the new token works. Otherwise another session begins.";

  record SignInLink(
      String url, long validSeconds, @JsonPropertyDescription(PROVIDER) boolean provider) {}

  record LinkCode(
      @Size(max = LONGEST_CODE) @JsonPropertyDescription("From the link's fragment.")
          String code) {}

  record LinkSignIn(
      @Omittable(RENEWS) @Size(max = LONGEST_TOKEN) String renews,
      @Size(max = LONGEST_CODE) @JsonPropertyDescription("From the link's fragment.")
          String code) {}

  record KeySignIn(@Omittable(RENEWS) @Size(max = LONGEST_TOKEN) String renews) {}

  record SignOut(
      @Size(max = LONGEST_TOKEN)
          @JsonPropertyDescription("The session's token, or one that it had before a renewal.")
          String token) {}

  record Session(
      String identityKey,
      @JsonPropertyDescription(PROVIDER) boolean provider,
      @DateTime String signedInAt,
      @JsonPropertyDescription("Unless it is used before.") @DateTime String expiresAt) {}

  record NewSession(
      @JsonPropertyDescription(
              "A bearer token that acts as the key. All tokens of one session are equal up to the first dot.")
          String token,
      String identityKey,
      @JsonPropertyDescription(PROVIDER) boolean provider,
      @DateTime String signedInAt,
      @JsonPropertyDescription("Unless it is used before.") @DateTime String expiresAt) {}

  record BrowserView(
      String id,
      @JsonPropertyDescription("Whether it made this request.") boolean current,
      @OneOf(namesOf = SignIn.Method.class) String method,
      String userAgent,
      @JsonPropertyDescription("At sign-in.") String address,
      @DateTime String signedInAt,
      @DateTime String lastUsedAt,
      @DateTime String expiresAt) {}

  /** The code is in the fragment, which browsers send to no server. */
  @Route("POST /v2/sign-in/links")
  @Route.Doc("Create a link that signs a browser in once. Needs a signature.")
  @Route.Success(status = 201)
  @Route.Refuses(status = 501, when = "The console is off.")
  SignInLink createSignInLink(Call call, Fields<Empty> body) {
    address.requireOn();
    body.read();
    var key = signingKey(call);
    var url = address.origin() + "/sign-in#code=" + links.create(key);
    return new SignInLink(url, JdbiSignInLinks.LIFE.toSeconds(), providerKeys.contains(key));
  }

  /** Lets the page name the identity before it signs in. */
  @Route(value = "POST /v2/sign-in/link-identity", open = true)
  @Route.Doc("Name the key of a link without using it up.")
  @Route.Refuses(status = 501, when = "The console is off.")
  RootResource.Registration getLinkIdentity(Fields<LinkCode> body) {
    address.requireOn();
    var code = body.read().code();
    return new RootResource.Registration(links.find(code).orElseThrow(SessionResource::staleLink));
  }

  @Route(value = "POST /v2/sign-in/link", open = true)
  @Route.Doc("Sign in with a link.")
  @Route.Success(status = 201)
  @Route.Refuses(status = 501, when = "The console is off.")
  WithHeader<NewSession> signInWithLink(IncomingRequest request, Fields<LinkSignIn> in) {
    address.requireOn();
    var body = in.read();
    var key = links.redeem(body.code()).orElseThrow(SessionResource::staleLink);
    return begin(key, signIn(SignIn.Method.LINK, null, request), body.renews());
  }

  @Route("POST /v2/sessions")
  @Route.Doc("Sign in with a wallet or key. Needs a signature.")
  @Route.Success(status = 201)
  @Route.Refuses(status = 501, when = "The console is off.")
  WithHeader<NewSession> signInWithKey(Call call, Fields<KeySignIn> body) {
    var agent = call.headers().getOrDefault("user-agent", "");
    address.requireOn();
    var renews = body.read().renews();
    return begin(
        signingKey(call), new SignIn(SignIn.Method.KEY, null, agent, call.remoteAddress()), renews);
  }

  @Route("GET /v2/session")
  @Route.Doc("Describe the request's session.")
  Session getSession(Call call) {
    var session = session(call);
    return new Session(
        call.actor(),
        providerKeys.contains(call.actor()),
        session.signedInAt().toString(),
        session.expiresAt().toString());
  }

  @Route("DELETE /v2/session")
  @Route.Doc("End the request's session.")
  RemovedCredential signOut(Call call) {
    return end(call, session(call).id());
  }

  /**
   * Asks for nothing but a token that the session has had: no valid session, and none of the key's
   * rate limit, which a stolen session could use up.
   */
  @Route(value = "POST /v2/sign-out", open = true)
  @Route.Doc("End the session of a token. Also succeeds if the session has ended before.")
  Empty signOutByToken(SignOut body) {
    sessions.signOut(body.token());
    return new Empty();
  }

  @Route("GET /v2/sessions")
  @Route.Doc("List your signed-in browsers.")
  Page<BrowserView> listSessions(Call call, Parameters.None query) {
    var browsers = sessions.of(call.identity().hex()).stream().map(one -> view(one, call));
    return new Page<>(browsers.toList(), null);
  }

  @Route("DELETE /v2/sessions/:session")
  @Route.Doc("Sign a browser out.")
  RemovedCredential endSession(Call call) {
    return end(call, number(call, "session"));
  }

  private RemovedCredential end(Call call, long id) {
    if (!sessions.end(call.identity().hex(), id)) {
      throw Problem.notFound("You have no session " + id + ": it has ended");
    }
    return new RemovedCredential(Long.toString(id));
  }

  WithHeader<NewSession> begin(String identityKey, SignIn signIn, String renews) {
    var begun =
        renews == null
            ? sessions.begin(identityKey, signIn)
            : sessions.renew(renews, identityKey, signIn);
    var session = begun.session();
    return WithHeader.noStore(
        new NewSession(
            begun.token(),
            identityKey,
            providerKeys.contains(identityKey),
            session.signedInAt().toString(),
            session.expiresAt().toString()));
  }

  static SignIn signIn(SignIn.Method method, Long passkeyId, IncomingRequest request) {
    return new SignIn(
        method, passkeyId, request.header("user-agent").orElse(""), request.remoteAddress());
  }

  static long number(Call call, String variable) {
    var text = call.variable(variable);
    if (!text.matches("[0-9]{1,18}")) {
      throw Problem.notFound("You have no %s %s".formatted(variable, Problem.shortened(text)));
    }
    return Long.parseLong(text);
  }

  private static boolean isCurrent(BrowserSession session, Call call) {
    return call.session() != null && call.session().id() == session.id();
  }

  /** A session that could begin another would never end. */
  private static String signingKey(Call call) {
    if (call.session() != null) {
      throw Problem.forbidden("A session cannot begin another: sign this request with the key");
    }
    return call.identity().hex();
  }

  private static SessionCaller session(Call call) {
    if (call.session() == null) {
      throw Problem.notFound("This request has no session: send a session's bearer token");
    }
    return call.session();
  }

  private static Refusal staleLink() {
    return Problem.of(
        ProblemType.UNAUTHENTICATED,
        "This link was used or is more than a minute old: run 'mandala console' again");
  }

  private static BrowserView view(BrowserSession session, Call call) {
    return new BrowserView(
        Long.toString(session.id()),
        isCurrent(session, call),
        Member.word(session.signIn().method()),
        session.signIn().userAgent(),
        session.signIn().address(),
        session.signedInAt().toString(),
        session.lastUsedAt().toString(),
        session.expiresAt().toString());
  }
}
