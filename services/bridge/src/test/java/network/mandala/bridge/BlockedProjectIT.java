package network.mandala.bridge;

import static network.mandala.ledger.Fixtures.openAccount;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.testing.Documented;
import network.mandala.bridge.testing.RawClient;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.RunningBridge.Person;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the bridge refuses for blocked projects and keys. */
class BlockedProjectIT {
  private static final String BLOCK = "/v2/provider/projects/{id}/block";
  private static final String REASON = "{\"reason\":\"phishing\"}";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static Person provider;
  private static Person owner;

  @BeforeAll
  static void start() {
    bridge =
        RunningBridge.start(
            api,
            mysql,
            Map.of(
                "PROVIDER_KEYS",
                "[\"" + key("b10c") + "\"]",
                "REFUSED_KEYS",
                "[\"" + key("b10e") + "\"]"));
    provider = bridge.stranger("b10c");
    owner = bridge.person("b10d");
  }

  @Test
  void membersOfABlockedProjectOnlyReadAndItsTokensStop() {
    var id = owner.createProject();
    var project = "/v2/projects/" + id;
    bridge.give(id, "mandala-project-" + id);
    openAccount(mysql.ledger(), id, "mandala-project-" + id, Network.MAIN);
    var token =
        send(
                owner,
                "POST",
                project + "/operations/token.create",
                "{\"role\":\"viewer\",\"lifetimeSeconds\":3600}",
                200)
            .findValue("token")
            .asText();
    assertThat(withToken(project, token).status()).isEqualTo(200);

    assertThat(block(provider, "PUT", id, REASON, 200).path("state").asText()).isEqualTo("BLOCKED");

    await().until(() -> send(owner, "GET", project, "", 200).has("block"));
    assertThat(send(owner, "GET", project, "", 200).path("message").asText())
        .contains("blocked", "phishing");
    send(owner, "GET", project + "/balance", "", 200);
    assertThat(send(owner, "DELETE", project, "", 403).path("code").asText())
        .isEqualTo("PROJECT_BLOCKED");
    send(owner, "POST", project + "/operations/key.create", "{}", 403);
    assertThat(owner.call("/project/" + id + "/deploy", "{}", 403).toString()).contains("blocked");
    assertThat(withToken(project, token).body().path("detail").asText()).contains("blocked");
    block(owner, "DELETE", id, "", 403);

    assertThat(block(provider, "DELETE", id, "", 200).has("block")).isFalse();

    await().until(() -> withToken(project, token).status() == 200);
  }

  @Test
  void aBlockNeedsAProjectAndOneLineOfReason() {
    var id = owner.createProject();

    for (var body :
        List.of(
            "{}",
            "{\"reason\":\" \"}",
            "{\"reason\":\"a\\u001bb\"}",
            REASON.replace("phishing", "x".repeat(501)))) {
      assertThat(block(provider, "PUT", id, body, 400).path("detail").asText()).contains("reason");
    }
    block(provider, "PUT", "nobody", REASON, 404);
    block(owner, "PUT", id, REASON, 403);
  }

  @Test
  void aRefusedKeyCanDoNothing() {
    var refused = bridge.stranger("b10e");

    assertThat(refused.call("/register", "{}", 403).toString()).contains("blocked");
    assertThat(send(refused, "POST", "/v2/projects", "{}", 403).path("code").asText())
        .isEqualTo("KEY_BLOCKED");
  }

  private static JsonNode block(Person caller, String method, String id, String body, int status) {
    var answer = send(caller, method, BLOCK.replace("{id}", id), body, status);
    var documented = new Documented(caller.client().plain("GET", "/v2/openapi.json", "").body());
    assertThat(
            documented.faults(
                method,
                BLOCK,
                status,
                status == 200 ? "application/json" : "application/problem+json",
                answer))
        .isEmpty();
    return answer;
  }

  private static JsonNode send(Person caller, String method, String path, String body, int status) {
    var headers =
        body.isEmpty() ? Map.<String, String>of() : Map.of("content-type", "application/json");
    var answer =
        caller.client().send(caller.client().sign(method, path, headers, RawClient.utf8(body)));
    assertThat(answer.status()).as(answer.toString()).isEqualTo(status);
    return answer.body();
  }

  private static RawClient.Answer withToken(String path, String token) {
    var request = owner.client().sign("GET", path, Map.of(), new byte[0]);
    request.headers.clear();
    request.headers.put("authorization", "Bearer " + token);
    return owner.client().send(request);
  }

  private static String key(String digits) {
    return WalletKey.parse(digits.repeat(16)).publicKey().hex();
  }
}
