package network.mandala.bridge.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.bridge.oauth.OAuthClient.ISSUER;
import static network.mandala.bridge.oauth.OAuthClient.MCP;
import static network.mandala.bridge.oauth.OAuthClient.parameter;
import static network.mandala.bridge.oauth.OAuthRig.TOOLS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mandala.access.AccessApi;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client's way from discovery to the code. */
class ConsentIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static OAuthRig rig;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    rig = new OAuthRig(api, mysql, folder, "0a21");
  }

  @Test
  void bothKindsOfServerLeadToTheIssuer() {
    var resource =
        OAuthClient.send(rig.first.url() + "/.well-known/oauth-protected-resource/mcp", null);
    var server =
        OAuthClient.send(rig.first.url() + "/.well-known/oauth-authorization-server", null);

    assertThat(resource.get("resource")).isEqualTo(MCP);
    assertThat(
            List.of(
                resource.json().at("/authorization_servers/0").asText(),
                server.get("issuer"),
                rig.proxy()
                    .ask(AccessApi.ISSUER, rig.tools(), AccessApi.SignInAddress.class)
                    .url()))
        .containsOnly(ISSUER);
    assertThat(server.json().get("code_challenge_methods_supported")).hasToString("[\"S256\"]");
    assertThat(server.get("token_endpoint")).isEqualTo(ISSUER + "/oauth/token");
  }

  @Test
  void bothAnswersCarryTheStateAndTheIssuer() {
    var request = rig.client.at(rig.second.url()).begin("HTTPS://Tools.node.test:443/mcp");
    var shown = preview(rig.owner, request);

    assertThat(shown.get("agent").asText()).isEqualTo("tools");
    assertThat(parameter(shown.get("denyUrl").asText(), "error")).isEqualTo("access_denied");
    for (var url : List.of(shown.get("denyUrl").asText(), rig.allow(rig.owner, request))) {
      assertThat(url).startsWith(OAuthClient.REDIRECT + "&");
      assertThat(parameter(url, "state")).isEqualTo(OAuthClient.STATE);
      assertThat(parameter(url, "iss")).isEqualTo(ISSUER);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "redirect_uri, https://other.test/done?a=b",
    "redirect_uri, https://assistant.test/done",
    "redirect_uri, https://assistant.test:444/done?a=b",
    "redirect_uri, http://127.0.0.1:9/other",
    "redirect_uri, http://a@127.0.0.1/done",
    "redirect_uri, javascript:alert(1)",
    "redirect_uri, ''",
    "client_id, unknown",
    "client_id, bnVsbA",
    "code_challenge, ''",
    "code_challenge_method, plain",
    "code_challenge_method, ''",
    "response_type, token",
    "response_mode, fragment",
    "resource, ''",
    "resource, urn:tools",
    "resource, https://tools.node.test/#a",
    "state=1&state, 2"
  })
  void aWrongRequestSendsTheBrowserNowhere(String name, String value) {
    var answer = rig.client.authorize(TOOLS, name, value);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.header("content-type")).startsWith("text/plain");
  }

  @Test
  void aLocalProgramTakesAnyPortAndIsToldItsErrors() {
    var local = "http://127.0.0.1:50123/done";

    assertThat(rig.allow(rig.owner, rig.client.begin(TOOLS, "redirect_uri", local)))
        .startsWith(local);
    assertThat(rig.client.authorize("", "redirect_uri", local).header("location"))
        .startsWith(local)
        .contains("error=invalid_target");
  }

  @Test
  void theConsentChecksTheRequestAgain() {
    var query = new String(Base64.getUrlDecoder().decode(rig.client.begin(TOOLS)), UTF_8);
    var changed =
        Base64.getUrlEncoder()
            .encodeToString(query.replace("assistant.test", "other.test").getBytes(UTF_8));

    assertThat(consent(rig.owner, changed, "")).isEqualTo(400);
  }

  @Test
  void onlyAMemberConsentsAndOnlyForAProtectedAgentsOwnAddress() {
    rig.createAgent("open", "public");
    var stranger = rig.person("0a22");

    assertThat(preview(stranger, rig.client.begin(TOOLS)).has("project")).isFalse();
    assertThat(consent(stranger, rig.client.begin(TOOLS), "")).isEqualTo(403);
    assertThat(
            List.of(
                "https://open.node.test",
                "https://other.test",
                "http://tools.node.test",
                "https://tools.node.test:444",
                ISSUER + "/v2"))
        .allMatch(resource -> consent(rig.owner, rig.client.begin(resource), "") == 409);
  }

  @Test
  void aRoleIsOnlyForTheBridgeAndNoHigherThanTheMembers() {
    var viewer = rig.member("0a23", "viewer");
    var request = rig.client.begin(MCP, "scope", "openid admin viewer");

    assertThat(preview(viewer, request).get("role").asText()).isEqualTo("viewer");
    assertThat(consent(viewer, request, ", 'role': 'viewer'")).isEqualTo(201);
    assertThat(consent(viewer, request, ", 'role': 'deployer'")).isEqualTo(403);
    assertThat(consent(rig.owner, request, ", 'role': 'owner'")).isEqualTo(400);
    assertThat(consent(rig.owner, request, "")).isEqualTo(400);
    assertThat(consent(rig.owner, rig.client.begin(TOOLS), ", 'role': 'admin'")).isEqualTo(400);
  }

  @Test
  void aMemberHasAHundredActiveGrantsAndAHundredEndedOnes() {
    var member = rig.member("0a24", "viewer");
    var request = rig.client.begin(TOOLS);
    for (int i = 0; i < 100; i++) {
      rig.allow(member, request);
    }

    assertThat(consent(member, request, "")).isEqualTo(409);
    rig.after(Duration.ofMinutes(1), () -> rig.allow(member, request));
    rig.after(Duration.ofMinutes(2), () -> rig.allow(member, request));
    assertThat(member.call("grant.list", "{}")).hasSize(101);
  }

  @Test
  void aClientThatAskedForASecretMustSendIt() {
    var registered =
        register(
            "{'redirect_uris': ['%s', 'app://done'], 'token_endpoint_auth_method': 'client_secret_post', 'client_name': 'A\\u202e\\nB'}"
                .formatted(OAuthClient.REDIRECT));
    var client = new OAuthClient(rig.first.url(), registered.get("client_id"));
    var callback = rig.allow(rig.owner, client.begin(TOOLS));

    assertThat(registered.json().get("redirect_uris")).hasSize(1);
    assertThat(registered.get("client_name")).isEqualTo("A B");
    assertThat(client.redeem(callback).status()).isEqualTo(401);
    assertThat(client.redeem(callback, "client_secret", "wrong").status()).isEqualTo(401);
    assertThat(rig.opens(client.redeem(callback, "client_secret", registered.get("client_secret"))))
        .isTrue();
  }

  @Test
  void aMalformedRegistrationIsRefused() {
    assertThat(
            List.of(
                "",
                "null",
                "[]",
                "{}",
                "[".repeat(9000),
                "{'redirect_uris': 1}",
                "{'redirect_uris': [null]}",
                "{'redirect_uris': [1]}",
                "{'redirect_uris': ['http://assistant.test/']}",
                "{'redirect_uris': ['https://a.test/#b']}",
                "{'redirect_uris': ['https://a.test/%s']}".formatted("a".repeat(2000))))
        .allSatisfy(
            body ->
                assertThat(register(body).get("error"))
                    .isIn("invalid_client_metadata", "invalid_redirect_uri"));
    assertThat(register(" ".repeat(17 << 10)).status()).isEqualTo(413);
  }

  private static OAuthClient.Answer register(String json) {
    return OAuthClient.send(rig.first.url() + "/oauth/register", json.replace('\'', '"'));
  }

  private static JsonNode preview(ApiTenant person, String request) {
    return person.ok(
        "POST", "/v2/grants/preview", "{'request': '%s'}".formatted(request), Map.of());
  }

  private static int consent(ApiTenant person, String request, String more) {
    return person
        .send("POST", OAuthRig.GRANTS, "{'request': '%s'%s}".formatted(request, more), Map.of())
        .status();
  }
}
