package network.mandala.bridge.testing;

import static network.mandala.ledger.Fixtures.openAccount;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import network.mandala.accounting.money.Network;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;

/** A bridge with a provider's key, and callers of /v2 whose answers must match openapi.json. */
public final class SignUpRig implements AutoCloseable {
  private static final String PROVIDER = "a7";

  private final RunningBridge bridge;
  private final MySqlServer mysql;
  private final Documented documented;
  private final RunningBridge.Person provider;

  public SignUpRig(ApiServer api, MySqlServer mysql, Map<String, String> settings) {
    var all = new HashMap<>(settings);
    all.put("PROVIDER_KEYS", "['" + WalletKey.parse(PROVIDER.repeat(32)).publicKey().hex() + "']");
    this.mysql = mysql;
    bridge = RunningBridge.start(api, mysql, all);
    provider = bridge.stranger(PROVIDER);
    documented = new Documented(provider.client().plain("GET", "/v2/openapi.json", "").body());
  }

  public RunningBridge bridge() {
    return bridge;
  }

  public RunningBridge.Person provider() {
    return provider;
  }

  /** A registered key that no other test has. */
  public RunningBridge.Person newcomer() {
    return bridge.person(UUID.randomUUID().toString().replace("-", ""));
  }

  /** Takes JSON with single quotes. */
  public RawClient.Answer send(RunningBridge.Person who, String method, String path, String body) {
    var client = who.client();
    return client.send(
        method.equals("POST")
            ? client.post("/v2" + path, body.replace('\'', '"'))
            : client.sign(method, "/v2" + path, Map.of(), new byte[0]));
  }

  public JsonNode call(
      RunningBridge.Person who, String method, String path, String body, int status) {
    var answer = send(who, method, path, body);
    assertThat(answer.status()).as(answer.toString()).isEqualTo(status);
    if (!path.contains("/operations/")) {
      var template = "/v2" + path.replaceFirst("\\?.*", "").replaceFirst("/[0-9a-f]+$", "/{id}");
      var type = status < 400 ? "application/json" : "application/problem+json";
      assertThat(documented.faults(method, template, status, type, answer.body())).isEmpty();
    }
    return answer.body();
  }

  /** Opens a project's account, as the operator does. */
  public String withAccount(String id) {
    openAccount(mysql.ledger(), id, Namespaces.ofProject(id), Network.MAIN);
    return id;
  }

  @Override
  public void close() {
    bridge.close();
  }
}
