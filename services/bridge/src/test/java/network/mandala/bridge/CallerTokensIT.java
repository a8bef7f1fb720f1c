package network.mandala.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.access.AccessApi.IDENTIFY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.BeginSignIn;
import network.mandala.access.AccessApi.Identified;
import network.mandala.access.AccessApi.Identify;
import network.mandala.access.AccessApi.SignInAddress;
import network.mandala.access.AccessApi.Target;
import network.mandala.bridge.access.ProxyClient;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.Sha256;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens at an agent's host. The test plays the access proxy. */
class CallerTokensIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static ProxyClient proxy;
  private static ApiTenant tenant;
  private static Target chat;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    var secret = ProxyClient.writeSecret(folder).toString();
    bridge =
        RunningBridge.start(
            api,
            mysql,
            Map.of(
                "ACCESS_PORT", "0", "ACCESS_TOKEN_FILE", secret, "LIMIT_ADDRESS_PER_SECOND", "0"));
    proxy = new ProxyClient(bridge.process().accessPort(), ProxyClient.SECRET);
    tenant = ApiTenant.create(bridge, api, mysql.ledger(), "c5", 1000);
    chat = new Target(tenant.project(), "chat", "chat.test");
  }

  @ParameterizedTest
  @ValueSource(strings = {"caller", "viewer", "deployer", "admin"})
  void everyRoleOpensAgentsUntilItIsRevoked(String role) {
    var token = create(tenant, role);
    long id = token.get("id").asLong();

    assertThat(identify(token.get("token").asText()).caller()).isEqualTo("token:" + id);
    assertThat(tenant.call("token.revoke", "{'id': %d}".formatted(id)).get("role").asText())
        .isEqualTo(role);

    var refusal = identify(token.get("token").asText()).refusal();
    assertThat(refusal.status()).isEqualTo(401);
    assertThat(refusal.headers()).containsKey("www-authenticate");
    assertThat(new String(refusal.body(), UTF_8)).contains("was revoked");
  }

  @Test
  void aTokenOfAnotherProjectAndAMadeUpOneAreRefused() {
    var other = ApiTenant.create(bridge, api, mysql.ledger(), "c6", 1000);
    var theirs = create(other, "admin").get("token").asText();

    assertThat(identify(theirs).refusal().status()).isEqualTo(403);
    assertThat(identify(theirs.replace(other.project(), tenant.project())).refusal().status())
        .isEqualTo(401);
    assertThat(identify("mt_").refusal().status()).isEqualTo(401);
    assertThat(identify(null).refusal().status()).isEqualTo(401);
  }

  @Test
  void aCallersTokenOpensNoRouteOfTheApi() throws Exception {
    var token = create(tenant, "caller").get("token").asText();
    var routes =
        bridge.process().routes().signedPaths().stream().filter(r -> r.contains(" /v2/")).toList();

    assertThat(routes).hasSizeGreaterThan(100);
    try (var http = HttpClient.newHttpClient()) {
      for (var route : routes) {
        var parts = route.replace(":id", tenant.project()).replace(":", "").split(" ", 2);
        var reply =
            http.send(
                HttpRequest.newBuilder(URI.create(bridge.url() + parts[1]))
                    .header("authorization", "Bearer " + token)
                    .method(parts[0], HttpRequest.BodyPublishers.noBody())
                    .build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(reply.statusCode()).as(route).isEqualTo(403);
        assertThat(reply.body()).as(route).contains("only opens agents");
      }
    }
  }

  @Test
  void anEarlierReleaseCanListACallersTokenButNotFindIt() {
    var token = create(tenant, "caller");

    var row =
        mysql
            .ledger()
            .database()
            .jdbi()
            .withHandle(
                handle ->
                    handle
                        .select("select * from bridge_token where id = ?", token.get("id").asLong())
                        .mapToMap()
                        .one());

    assertThat(row).containsEntry("role", "VIEWER");
    assertThat((byte[]) row.get("hash"))
        .isNotEqualTo(Sha256.of(token.get("token").asText().getBytes(UTF_8)));
  }

  @Test
  void thePublicPortDoesNotAnswerTheProxy() {
    var message = new Identify(chat, create(tenant, "caller").get("token").asText(), null);

    assertThat(
            new ProxyClient(bridge.process().port(), ProxyClient.SECRET).status(IDENTIFY, message))
        .isEqualTo(401);
  }

  @Test
  void withoutAConsoleThereIsNoSignIn() {
    var message = new BeginSignIn(chat, "state");

    assertThat(proxy.ask(AccessApi.BEGIN_SIGN_IN, message, SignInAddress.class).url()).isNull();
  }

  private static JsonNode create(ApiTenant owner, String role) {
    return owner.call("token.create", "{'role': '%s', 'lifetimeSeconds': 3600}".formatted(role));
  }

  private static Identified identify(String token) {
    return proxy.ask(IDENTIFY, new Identify(chat, token, null), Identified.class);
  }
}
