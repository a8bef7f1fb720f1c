package network.mandala.bridge.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.access.AccessApi.BEGIN_SIGN_IN;
import static network.mandala.access.AccessApi.FINISH_SIGN_IN;
import static network.mandala.access.AccessApi.IDENTIFY;
import static network.mandala.bridge.console.ConsoleClient.ORIGIN;
import static network.mandala.ledger.Fixtures.runSql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.access.AccessApi.BeginSignIn;
import network.mandala.access.AccessApi.FinishSignIn;
import network.mandala.access.AccessApi.Identified;
import network.mandala.access.AccessApi.Identify;
import network.mandala.access.AccessApi.SignInAddress;
import network.mandala.access.AccessApi.SignedIn;
import network.mandala.access.AccessApi.Target;
import network.mandala.bridge.access.AgentSignIns;
import network.mandala.bridge.access.ProxyClient;
import network.mandala.bridge.limit.Rate;
import network.mandala.bridge.route.SessionCaller;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A browser's way from an agent through the console and back. The test plays the proxy. */
class AgentSignInIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final String STATE = "state-of-this-browser";

  @AutoClose private static RunningBridge bridge;
  private static ConsoleClient page;
  private static ProxyClient proxy;
  private static ApiTenant tenant;
  private static RunningBridge.Person owner;
  private static Target chat;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    var secret = ProxyClient.writeSecret(folder).toString();
    bridge =
        RunningBridge.start(
            api,
            mysql,
            Map.of("CONSOLE_URL", ORIGIN, "ACCESS_PORT", "0", "ACCESS_TOKEN_FILE", secret));
    page = new ConsoleClient(bridge);
    proxy = new ProxyClient(bridge.process().accessPort(), ProxyClient.SECRET);
    tenant = ApiTenant.create(bridge, api, mysql.ledger(), "c1", 1000);
    owner = bridge.stranger("c1");
    chat = createAgent("chat", "members");
  }

  @Test
  void aMemberGetsACookieThatNamesTheirKey() {
    var begun = proxy.ask(BEGIN_SIGN_IN, new BeginSignIn(chat, "a b&c"), SignInAddress.class);
    var signedIn = finish(chat, code(page.signIn(owner)), STATE);

    assertThat(begun.url())
        .isEqualTo(
            "%s/open?project=%s&agent=chat&host=%s&state=a+b%%26c"
                .formatted(ORIGIN, chat.project(), chat.host()));
    assertThat(signedIn.cookie()).matches("[A-Za-z0-9_-]+");
    assertThat(signedIn.lifetimeSeconds()).isBetween(11 * 3600L, 12 * 3600L);
    assertThat(identify(chat, signedIn.cookie()).caller()).isEqualTo("key:" + owner.key());
    assertThat(tenant.call("project.changes", "{}").findValuesAsText("action"))
        .contains("POST /v2/projects/:id/agents/:agent/sign-in");
  }

  @Test
  void aCodeWorksOnceAndOnlyWithItsState() {
    var session = page.signIn(owner);
    var used = code(session);
    var misdirected = code(session);

    assertThat(finish(chat, used, STATE).refusal()).isNull();
    assertThat(finish(chat, used, STATE).refusal().status()).isEqualTo(401);
    assertThat(finish(chat, misdirected, "of another browser").cookie()).isNull();
    assertThat(finish(chat, misdirected, STATE).cookie()).isNull();
    assertThat(finish(chat, "", STATE).cookie()).isNull();
  }

  @Test
  void aCodeEndsAfterAMinute() {
    var session =
        new BrowserSessions(mysql.ledger().database(), Rate.UNLIMITED, Clock.systemUTC())
            .verify(page.signIn(owner));

    assertThat(finish(chat, codeOfAge(session, Duration.ZERO), STATE).cookie()).isNotNull();
    assertThat(finish(chat, codeOfAge(session, Duration.ofSeconds(61)), STATE).cookie()).isNull();
  }

  @Test
  void codeAndCookieAreWorthNothingElsewhere() {
    var session = page.signIn(owner);
    var code = code(session);
    var cookie = cookie(session);

    for (var other :
        List.of(
            new Target("other", "chat", chat.host()),
            new Target(chat.project(), "other", chat.host()),
            new Target(chat.project(), "chat", "verified.test"))) {
      assertThat(finish(other, code, STATE).cookie()).isNull();
      assertThat(identify(other, cookie).refusal().status()).isEqualTo(401);
    }
    assertThat(identify(chat, code).caller()).isNull();
    assertThat(identify(chat, session).caller()).isNull();
    assertThat(finish(chat, cookie, STATE).cookie()).isNull();
    page.call(cookie, "GET /v2/projects", null, 401);
  }

  @Test
  void theCodeGoesToAVerifiedDomainAndToNoOtherHost() {
    var session = page.signIn(owner);

    assertThat(ask(session, "chat", "verified.test", 201).get("url").asText())
        .startsWith("https://verified.test/.mandala/sign-in?code=");
    assertThat(ask(session, "chat", "other.test", 409).get("detail").asText())
        .contains("other.test is not a verified address");
    ask(session, "open", createAgent("open", "public").host(), 409);
    ask(session, "none", chat.host(), 404);
    page.call(session, "POST " + route("chat"), Map.of("host", chat.host()), 400);
  }

  @Test
  void aStrangerAndAKeyWithoutASessionGetNoCode() {
    ask(page.signIn(bridge.stranger("c2")), "chat", chat.host(), 403);

    var body = Json.text(Map.of("host", chat.host(), "state", STATE));
    assertThat(tenant.send("POST", route("chat"), body, Map.of()).status()).isEqualTo(403);
  }

  @Test
  void theCookieEndsWithTheSession() {
    var session = page.signIn(owner);
    var cookie = cookie(session);

    page.call(session, "DELETE /v2/session", null, 200);

    assertThat(new String(identify(chat, cookie).refusal().body(), UTF_8)).contains("has ended");
  }

  @Test
  void theCookieOutlastsAConfirmationAndEndsWithTheSignOutAfterIt() {
    var first = page.signIn(owner);
    var cookie = cookie(first);

    var confirmed = page.renew(owner, first);
    assertThat(identify(chat, cookie).caller()).isEqualTo("key:" + owner.key());
    page.call(confirmed, "DELETE /v2/session", null, 200);

    assertThat(identify(chat, cookie).caller()).isNull();
  }

  @Test
  void usingAnAgentKeepsTheSessionFromIdlingOut() {
    var person = member("c4");
    var cookie = cookie(page.signIn(person));

    for (int round = 0; round < 2; round++) {
      idle(person, 40);
      assertThat(identify(chat, cookie).caller()).isNotNull();
    }
    idle(person, 61);

    assertThat(identify(chat, cookie).caller()).isNull();
  }

  @Test
  void theCookieEndsWithTheMembership() {
    var viewer = member("c3");
    var cookie = cookie(page.signIn(viewer));
    assertThat(identify(chat, cookie).caller()).isEqualTo("key:" + viewer.key());

    tenant.call("member.remove", "{'identityKey': '%s'}".formatted(viewer.key()));

    await().atMost(Duration.ofMinutes(1)).until(() -> identify(chat, cookie).caller() == null);
  }

  private static RunningBridge.Person member(String keyDigits) {
    var person = bridge.stranger(keyDigits);
    tenant.call(
        "member.put",
        "{'member': {'identityKey': '%s', 'role': 'viewer'}}".formatted(person.key()));
    var client = person.client();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                client
                        .send(
                            client.sign(
                                "GET", "/v2/projects/" + chat.project(), Map.of(), new byte[0]))
                        .status()
                    == 200);
    return person;
  }

  private static void idle(RunningBridge.Person person, int minutes) {
    runSql(
        mysql.ledger(),
        "update console_session set last_used_at = last_used_at - interval ? minute where identity_key = ?",
        minutes,
        person.key());
  }

  private static String codeOfAge(SessionCaller session, Duration age) {
    var tokens = new SignedTokens(SessionKeys.parse("ab".repeat(32)));
    var clock = Clock.offset(Clock.systemUTC(), age.negated());
    return new AgentSignIns(null, null, tokens, null, clock).createCode(session, chat, STATE);
  }

  private static String route(String agent) {
    return "/v2/projects/%s/agents/%s/sign-in".formatted(tenant.project(), agent);
  }

  private static JsonNode ask(String session, String agent, String host, int status) {
    var answer =
        page.call(session, "POST " + route(agent), Map.of("host", host, "state", STATE), status);
    var type = status == 201 ? "application/json" : "application/problem+json";
    assertThat(
            tenant
                .documented()
                .faults("POST", "/v2/projects/{id}/agents/{agent}/sign-in", status, type, answer))
        .isEmpty();
    return answer;
  }

  private static String code(String session) {
    var url = ask(session, "chat", chat.host(), 201).get("url").asText();
    assertThat(url).startsWith("https://" + chat.host() + "/.mandala/sign-in?code=");
    return url.replaceFirst(".*=", "");
  }

  private static String cookie(String session) {
    return finish(chat, code(session), STATE).cookie();
  }

  private static SignedIn finish(Target target, String code, String state) {
    return proxy.ask(FINISH_SIGN_IN, new FinishSignIn(target, code, state), SignedIn.class);
  }

  private static Identified identify(Target target, String cookie) {
    return proxy.ask(IDENTIFY, new Identify(target, null, cookie), Identified.class);
  }

  private static Target createAgent(String name, String access) {
    var host = "%s.%s.node.test".formatted(name, tenant.project());
    var agent = new Agent();
    agent.setMetadata(
        new ObjectMetaBuilder().withName(name).withNamespace(tenant.namespace()).build());
    agent.setSpec(
        Json.PLAIN.convertValue(
            Map.of(
                "source",
                Map.of("image", "example.test/chat:1"),
                "ports",
                List.of(8080),
                "access",
                access),
            AgentSpec.class));
    var created = api.client().resource(agent).create();
    var domains = List.of(Map.of("host", "verified.test", "state", "Verified"));
    created.setStatus(
        Json.PLAIN.convertValue(
            Map.of("url", "https://" + host, "domains", domains), AgentStatus.class));
    api.client().resource(created).updateStatus();
    return new Target(tenant.project(), name, host);
  }
}
