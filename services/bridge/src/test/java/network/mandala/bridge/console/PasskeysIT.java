package network.mandala.bridge.console;

import static network.mandala.bridge.console.ConsoleClient.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasskeysIT {
  private static final String SIGN_IN = "POST /v2/sign-in/passkey";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static ConsoleClient page;

  @BeforeAll
  static void start() {
    bridge = RunningBridge.start(api, mysql, Map.of("CONSOLE_URL", ORIGIN));
    page = new ConsoleClient(bridge);
  }

  @Test
  void aPasskeySignsInAsItsKeyOncePerChallenge() throws Exception {
    var person = bridge.stranger("c1");
    var assertion = addPasskey(page.signIn(person)).get(challenge());

    var session = page.call("", SIGN_IN, assertion, 201);
    page.call("", SIGN_IN, assertion, 401);

    assertThat(session.get("identityKey").asText()).isEqualTo(person.key());
    var listed = page.call(session.get("token").asText(), "GET /v2/passkeys", null, 200);
    assertThat(listed.at("/items/0/name").asText()).isEqualTo("Käse <b>");
    assertThat(listed.at("/items/0").has("lastUsedAt")).isTrue();
  }

  @Test
  void anotherOriginAnUnverifiedUserAndAnotherSignatureAreRefused() throws Exception {
    var device = addPasskey(page.signIn(bridge.stranger("c2")));

    device.origin = "http://shop.localhost:8080";
    page.call("", SIGN_IN, device.get(challenge()), 401);
    device.origin = ORIGIN;
    device.verifiesUser = false;
    page.call("", SIGN_IN, device.get(challenge()), 401);
    device.verifiesUser = true;
    var mixed = new HashMap<>(device.get(challenge()));
    mixed.put("signature", device.get(challenge()).get("signature"));
    page.call("", SIGN_IN, mixed, 401);

    page.call("", SIGN_IN, device.get(challenge()), 201);
  }

  @Test
  void aPasskeyBelongsToOneKey() throws Exception {
    var first = page.signIn(bridge.stranger("c3"));
    var second = page.signIn(bridge.stranger("c4"));
    var device = addPasskey(first);

    page.call(second, "POST /v2/passkeys", device.create(challenge(first), "x"), 400);
    page.call(second, "POST /v2/passkeys", device.create(challenge(second), "x"), 409);

    page.call(second, removal(first), null, 404);
    assertThat(challenge(first).get("existing")).hasSize(1);
  }

  @Test
  void thePasskeyTooManyGetsThePlaceOfOneThatIsRemoved() throws Exception {
    var token = page.signIn(bridge.stranger("c7"));
    for (int i = 0; i < 20; i++) {
      addPasskey(token);
    }

    assertThat(page.call(token, "POST /v2/passkeys/challenges", Map.of(), 409).toString())
        .contains("20 passkeys: remove one");

    page.call(token, removal(token), null, 200);
    addPasskey(token);
  }

  @Test
  void removingAPasskeySignsOutTheBrowsersThatUsedIt() throws Exception {
    var byLink = page.signIn(bridge.stranger("c5"));
    var device = addPasskey(byLink);
    var here = page.call("", SIGN_IN, device.get(challenge()), 201).get("token").asText();
    var elsewhere = page.call("", SIGN_IN, device.get(challenge()), 201).get("token").asText();

    page.call(here, removal(here), null, 200);

    page.call(elsewhere, "GET /v2/session", null, 401);
    page.call(here, "GET /v2/session", null, 401);
    page.call(byLink, "GET /v2/session", null, 200);
    assertThat(page.call("", SIGN_IN, device.get(challenge()), 401).get("detail").asText())
        .contains("was removed");
  }

  @ParameterizedTest
  @CsvSource({
    "attestationObject, AAAA",
    "attestationObject, '*'",
    "clientDataJSON, e30",
    "name, ' '"
  })
  void aMalformedPasskeyIsABadRequest(String member, String value) throws Exception {
    var token = page.signIn(bridge.stranger("c6"));
    var body = new HashMap<>(new SoftwareAuthenticator(ORIGIN).create(challenge(token), "x"));
    body.put(member, value);

    page.call(token, "POST /v2/passkeys", body, 400);

    assertThat(page.call(token, "GET /v2/passkeys", null, 200).get("items")).isEmpty();
  }

  private static SoftwareAuthenticator addPasskey(String token) throws Exception {
    var device = new SoftwareAuthenticator(ORIGIN);
    page.call(token, "POST /v2/passkeys", device.create(challenge(token), "Käse <b>"), 201);
    return device;
  }

  private static String removal(String token) {
    return "DELETE /v2/passkeys/"
        + page.call(token, "GET /v2/passkeys", null, 200).at("/items/0/id").asText();
  }

  private static JsonNode challenge() {
    return page.call("", "POST /v2/sign-in/challenges", Map.of(), 200);
  }

  private static JsonNode challenge(String token) {
    return page.call(token, "POST /v2/passkeys/challenges", Map.of(), 200);
  }
}
