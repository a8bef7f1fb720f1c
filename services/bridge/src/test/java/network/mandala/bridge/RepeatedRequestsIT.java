package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that create a secret, sent again with their Idempotency-Key. */
class RepeatedRequestsIT {
  private static final String OPERATIONS = "/v2/projects/{id}/operations/";
  private static final String TOKEN = "{'role': 'viewer', 'lifetimeSeconds': 600}";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static ApiTenant provider;

  @BeforeAll
  static void start() {
    var key = WalletKey.parse("7a".repeat(32)).publicKey().hex();
    bridge = RunningBridge.start(api, mysql, Map.of("PROVIDER_KEYS", "['" + key + "']"));
    provider = ApiTenant.create(bridge, api, mysql.ledger(), "7a", 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        OPERATIONS + "token.create|" + TOKEN,
        OPERATIONS + "key.create|{'name': 'ci'}",
        "/v2/provider/vouchers|{'satoshis': 5}",
        "/v2/provider/invitations|{}"
      })
  void repeatsGetTheFirstResultEvenAtOnce(String route, String body) throws Exception {
    var header = newKey();
    Callable<JsonNode> create = () -> provider.ok("POST", route, body, header);

    try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(callers.invokeAll(Collections.nCopies(4, create)))
          .map(Future::resultNow)
          .containsOnly(create.call())
          .doesNotContain(provider.ok("POST", route, body, newKey()));
    }
    assertThat(provider.ok("POST", route, body, Map.of()))
        .isNotEqualTo(provider.ok("POST", route, body, Map.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {"token|" + TOKEN, "key|{}"})
  void aRepeatDoesNotBringBackWhatWasRevoked(String kind, String body) {
    var header = newKey();
    var id = provider.ok("POST", OPERATIONS + kind + ".create", body, header).at("/result/id");
    provider.call(kind + ".revoke", "{'id': " + id + "}");

    var again = provider.send("POST", OPERATIONS + kind + ".create", body, header);

    assertThat(again.status()).isEqualTo(409);
    assertThat(again.body().path("detail").asText()).contains(kind + " " + id, "revoked");
  }

  @Test
  void anEditedRequestOrAnotherProjectGetsItsOwn() {
    var header = newKey();
    var route = OPERATIONS + "token.create";
    var other = ApiTenant.create(bridge, api, mysql.ledger(), "7a", 0);

    var first = provider.ok("POST", route, TOKEN, header);
    var edited = provider.ok("POST", route, TOKEN.replace("viewer", "admin"), header);
    var elsewhere = other.ok("POST", route, TOKEN, header);

    assertThat(edited.at("/result/role").asText()).isEqualTo("admin");
    assertThat(List.of(first, edited, elsewhere))
        .map(answer -> answer.at("/result/token").asText().replaceAll(".*_", ""))
        .doesNotHaveDuplicates();
  }

  private static Map<String, String> newKey() {
    return Map.of("idempotency-key", UUID.randomUUID().toString());
  }
}
