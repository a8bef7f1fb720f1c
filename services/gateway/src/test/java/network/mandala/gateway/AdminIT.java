package network.mandala.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.gateway.testing.Calls.NODE;
import static network.mandala.gateway.testing.Calls.ROUTER;
import static network.mandala.gateway.testing.Calls.ask;
import static network.mandala.gateway.testing.Calls.json;
import static network.mandala.gateway.testing.Calls.signed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import network.mandala.accounting.money.Network;
import network.mandala.gateway.testing.PlayGateway;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.NostrEvent;
import network.mandala.identity.fedai.SchnorrPrivateKey;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.change.ChangeQuery;
import network.mandala.ledger.change.JdbiChanges;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** /admin on two replicas with one ledger. */
class AdminIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final String ENDPOINT = "https://infer.example.com";
  private static final SchnorrPrivateKey ADMIN = SchnorrPrivateKey.parse("%064x".formatted(6));
  private static final SchnorrPrivateKey STRANGER = SchnorrPrivateKey.parse("%064x".formatted(7));
  private static final String NOBODY = "{\"allow\":[],\"follow\":[],\"mute\":[],\"block\":[]}";

  private static PlayGateway one;
  private static PlayGateway other;

  @BeforeAll
  static void start() {
    var settings =
        PlayGateway.mock(
            Map.of(
                "router.allow",
                ROUTER.publicKey().text(),
                "payment.verifyUrl",
                "https://me:geheim@verify.example.com/?token=geheim",
                "node.endpoint",
                ENDPOINT,
                "admin.keys",
                ADMIN.publicKey().npub()));
    one = PlayGateway.start(mysql.settings(), NODE, settings);
    other = PlayGateway.start(mysql.settings(), NODE, settings);
  }

  @AfterAll
  static void stop() {
    one.close();
    other.close();
  }

  @Test
  void aBlockReachesAllReplicas() {
    var blocked = NOBODY.replace("block\":[", "block\":[\"" + ROUTER.publicKey().text() + "\"");

    assertThat(put(one, blocked, ADMIN).body()).isEqualTo(blocked);

    assertThat(one.post("/infer", signed(ask("x"))).body()).contains("router-blocked");
    await()
        .untilAsserted(
            () ->
                assertThat(other.post("/infer", signed(ask("x"))).body())
                    .contains("router-blocked"));
    assertThat(get(other, "/admin/routers", ADMIN).body()).isEqualTo(blocked);
    assertThat(put(other, NOBODY, ADMIN).statusCode()).isEqualTo(200);
    assertThat(other.post("/infer", signed(ask("x"))).statusCode()).isEqualTo(200);
    assertThat(
            new JdbiChanges(mysql.ledger().database())
                .find(new ChangeQuery(null, "02" + ADMIN.publicKey().hex(), 10)))
        .hasSize(2)
        .allSatisfy(
            change -> {
              assertThat(change.action()).isEqualTo("PUT /admin/routers");
              assertThat(change.address()).isEqualTo("127.0.0.1");
              assertThat(change.status()).contains(200);
            });
  }

  @Test
  void nothingIsChangedByWhatIsWrong() {
    var refused = put(one, "{\"allow\":[\"npub1x\"],\"follow\":7,\"mute\":[],\"more\":[]}", ADMIN);

    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(json(refused.body()).path("details"))
        .extracting(detail -> detail.asText().replaceAll(":.*", ""))
        .containsExactly("allow[0]", "follow", "block");
    assertThat(put(one, NOBODY, STRANGER).statusCode()).isEqualTo(403);
    assertThat(one.get("/admin/status").statusCode()).isEqualTo(401);
  }

  @Test
  void aSignatureCountsOnceForAllReplicas() {
    var authorization = authorization("GET", "/admin/status", "", ADMIN);

    var first = one.get("/admin/status", "authorization", authorization);
    var second = other.get("/admin/status", "authorization", authorization);

    assertThat(json(first.body()).path("nodeId").asText()).isEqualTo("node-1");
    assertThat(second.body()).isEqualTo("{\"error\":\"authorization-reused\"}");
  }

  @Test
  void theConfigurationIsShownWithoutSecrets() {
    var config = get(one, "/admin/config", ADMIN).body();

    assertThat(config).doesNotContain("geheim");
    assertThat(json(config).path("router.allow").asText()).isEqualTo(ROUTER.publicKey().text());
    assertThat(json(config).path("limit.atOnce").asText()).isEqualTo("4");
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/compatibility/routes.txt", delimiter = ' ')
  void everyRouteThatWasOfferedStays(String method, String path) {
    var body = method.equals("GET") ? "" : "{}";
    var credential =
        path.startsWith("/admin/")
            ? authorization(method, path, body, ADMIN)
            : "Bearer " + apiKey();

    var answer =
        switch (method) {
          case "GET" -> one.get(path, "authorization", credential);
          case "PUT" -> one.put(path, body, "authorization", credential);
          default -> one.post(path, body, "authorization", credential);
        };

    assertThat(answer.statusCode()).isEqualTo(body.isEmpty() ? 200 : 400);
  }

  private static String apiKey() {
    var id = UUID.randomUUID().toString().replace("-", "");
    var ledger = mysql.ledger();
    ledger
        .projects()
        .register(
            new LedgerProject(id, "p" + id, "ns", "P", Network.TEST, List.of(), Contacts.NONE));
    return ledger.apiKeys().create(id, "", KeyLimits.NONE, null).secret().reveal();
  }

  private static HttpResponse<String> get(PlayGateway gateway, String path, SchnorrPrivateKey key) {
    return gateway.get(path, "authorization", authorization("GET", path, "", key));
  }

  private static HttpResponse<String> put(PlayGateway gateway, String body, SchnorrPrivateKey key) {
    var path = "/admin/routers";
    return gateway.put(path, body, "authorization", authorization("PUT", path, body, key));
  }

  private static String authorization(
      String method, String path, String body, SchnorrPrivateKey key) {
    var tags = new ArrayList<>(List.of(List.of("u", ENDPOINT + path), List.of("method", method)));
    if (!body.isEmpty()) {
      tags.add(List.of("payload", HexFormat.of().formatHex(Sha256.of(body.getBytes(UTF_8)))));
    }
    // Two events of the same second must differ.
    var event = NostrEvent.sign(key, Instant.now(), 27235, tags, Long.toString(System.nanoTime()));
    return "Nostr " + Base64.getEncoder().encodeToString(event.json().getBytes(UTF_8));
  }
}
