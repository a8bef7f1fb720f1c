package network.mandala.bridge.console;

import static network.mandala.access.AccessApi.FINISH_SIGN_IN;
import static network.mandala.bridge.console.ConsoleClient.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.FinishSignIn;
import network.mandala.access.AccessApi.SignedIn;
import network.mandala.access.AccessApi.Target;
import network.mandala.bridge.access.ProxyClient;
import network.mandala.bridge.limit.Rate;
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

/** A browser pays a stranger's agent. The test plays the proxy. */
class AllowancesIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static ConsoleClient page;
  private static ProxyClient proxy;
  private static ApiTenant seller;
  private static ApiTenant buyer;
  private static Target shop;

  private final String session = page.signIn(bridge.stranger("6e"));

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
    seller = ApiTenant.create(bridge, api, mysql.ledger(), "6d", 1000);
    buyer = ApiTenant.create(bridge, api, mysql.ledger(), "6e", 1000);
    shop = createAgent("shop", "price", Map.of("satoshis", 10));
    createAgent("club", "access", "members");
  }

  @Test
  void callsAtOnceStayWithinThePriceAndTheBudget() {
    var cookie = cookie(allow(wanted(), 201));

    assertThat(hold(shop, 11, cookie)).isEqualTo(402);
    assertThat(IntStream.range(0, 6).parallel().map(_ -> hold(shop, 10, cookie)))
        .containsExactlyInAnyOrder(200, 200, 402, 402, 402, 402);
  }

  @Test
  void itEndsWithTheSignInAndWithItsKey() {
    var revoked = allow(wanted(), 201);
    var cookie = cookie(allow(wanted(), 201));

    buyer.call("key.revoke", "{\"id\": %s}".formatted(revoked.get("keyId")));
    assertThat(hold(shop, 1, cookie(revoked))).isEqualTo(401);
    assertThat(hold(shop, 1, cookie)).isEqualTo(200);

    page.call("", "POST /v2/sign-out", Map.of("token", session), 200);
    assertThat(hold(shop, 1, cookie)).isEqualTo(401);
  }

  @Test
  void aStrangersAgentCannotKeepTheSignInAlive() {
    var cookie = cookie(allow(wanted(), 201));
    var database = mysql.ledger().database();
    var sessions = new BrowserSessions(database, Rate.UNLIMITED, Clock.systemUTC());
    new JdbiSessions(database)
        .setLastUse(sessions.verify(session).id(), Instant.now().minusSeconds(600));
    var visitor = bridge.stranger("6e").key();
    var before = sessions.of(visitor);

    assertThat(hold(shop, 1, cookie)).isEqualTo(200);

    assertThat(sessions.of(visitor)).isEqualTo(before);
  }

  @Test
  void itsCookieIsWorthNothingElsewhere() {
    var cookie = cookie(allow(wanted(), 201));

    assertThat(hold(new Target(shop.project(), "club", shop.host()), 1, cookie)).isEqualTo(401);
    assertThat(hold(new Target(shop.project(), "shop", "other.test"), 1, cookie)).isEqualTo(401);
    assertThat(hold(shop, 1, "pay.")).isEqualTo(401);
  }

  @Test
  void itIsOnlyForAnAgentWithAPriceAtItsOwnHost() {
    allow(wanted().put("host", "other.test"), 404);
    allow(wanted().put("agent", "club").put("host", "club.node.test"), 404);
    allow(wanted().put("project", "no such"), 404);
  }

  @Test
  void itAlwaysHasALimit() {
    allow(wanted().put("budgetSatoshis", 0), 400);
    allow(wanted().put("budgetSatoshis", 0.5), 400);
    allow(wanted().put("budgetSatoshis", 100_000_001), 400);
    allow(wanted().without("budgetSatoshis"), 400);
  }

  @Test
  void aKeyMayNameAnAgentByTheLabelInItsAddress() {
    var label = seller.call("address.use", "{'readable': true}").path("readable").asText();

    var key = buyer.call("key.create", "{'maxPriceSatoshis': 1, 'agents': ['" + label + "/shop']}");

    assertThat(hold(shop, 1, key.path("key").asText())).isEqualTo(200);
  }

  private static ObjectNode wanted() {
    return Json.PLAIN
        .<ObjectNode>valueToTree(shop)
        .put("state", "s")
        .put("maxPriceSatoshis", 10)
        .put("budgetSatoshis", 25);
  }

  private JsonNode allow(ObjectNode body, int status) {
    var answer =
        page.call(session, "POST /v2/projects/" + buyer.project() + "/allowances", body, status);
    var type = status == 201 ? "application/json" : "application/problem+json";
    assertThat(
            buyer.documented().faults("POST", "/v2/projects/{id}/allowances", status, type, answer))
        .isEmpty();
    return answer;
  }

  private static String cookie(JsonNode allowance) {
    var code = allowance.get("url").asText().replaceFirst(".*=", "");
    return proxy.ask(FINISH_SIGN_IN, new FinishSignIn(shop, code, "s"), SignedIn.class).cookie();
  }

  private static int hold(Target target, long satoshis, String cookie) {
    var call =
        new AccessApi.Call(
            UUID.randomUUID().toString().replace("-", ""), target, "/", satoshis, 600);
    var held =
        proxy.ask(AccessApi.HOLD, new AccessApi.HoldByKey(call, cookie), AccessApi.Held.class);
    return held.refusal() == null ? 200 : held.refusal().status();
  }

  private static Target createAgent(String name, String field, Object value) {
    var host = name + ".node.test";
    var agent = new Agent();
    agent.setMetadata(
        new ObjectMetaBuilder().withName(name).withNamespace(seller.namespace()).build());
    var spec =
        Map.of("source", Map.of("image", "example.test/a:1"), "ports", List.of(8080), field, value);
    agent.setSpec(Json.PLAIN.convertValue(spec, AgentSpec.class));
    var created = api.client().resource(agent).create();
    created.setStatus(Json.PLAIN.convertValue(Map.of("url", "https://" + host), AgentStatus.class));
    api.client().resource(created).updateStatus();
    return new Target(seller.project(), name, host);
  }
}
