package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.testing.Documented;
import network.mandala.bridge.testing.RawClient;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.RunningBridge.Person;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.deposit.JdbiPaymentChecks;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.wallet.chain.StandInArcade;
import network.mandala.wallet.chain.StandInChain;
import network.mandala.wallet.chain.StandInIndex;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Deposits through a whole bridge, as tenants and strangers call it. */
class DepositRoutesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final StandInChain chain = new StandInChain(Network.MAIN);

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static StandInIndex index;
  private static StandInArcade arcade;
  private static RunningBridge bridge;
  private static Person tenant;
  private static Person provider;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    index = new StandInIndex(chain, InetAddress.getLoopbackAddress(), Clock.systemUTC());
    arcade = new StandInArcade(chain, InetAddress.getLoopbackAddress());
    var key = Files.writeString(folder.resolve("key"), StandInIndex.KEY).toString();
    var listed = "['" + WalletKey.parse("72".repeat(32)).publicKey().hex() + "']";
    var settings = new HashMap<String, String>();
    for (var network : List.of("PAYMENTS_MAIN_", "PAYMENTS_TEST_")) {
      settings.put(network + "ARC_URL", arcade.url().toString());
      settings.put(network + "HEADERS_URL", arcade.url().toString());
      settings.put(network + "INDEX_URL", index.url().toString());
      settings.put(network + "INDEX_TOKEN_FILE", key);
    }
    settings.put("PAYMENTS_DEPOSITS_INTERVAL", "6s");
    settings.put("PAYMENTS_DEPOSITS_REQUESTS_PER_SECOND", "40");
    settings.put("PAYMENTS_TEST_PAYERS", listed);
    settings.put("PROVIDER_KEYS", listed);
    bridge = RunningBridge.start(api, mysql, settings);
    tenant = bridge.person("71");
    provider = bridge.person("72");
    await()
        .atMost(PATIENCE)
        .until(
            () -> new JdbiDeposits(mysql.ledger().database()).findPayers(Network.TEST).isPresent());
  }

  @AfterAll
  static void stop() {
    bridge.close();
    index.close();
    arcade.close();
  }

  @Test
  void aTenantSeesThePaymentArriveAndAStrangerSeesTheSameAddress() {
    var project = project(tenant, "main");
    var view = call(tenant, project, "deposit", "{}").body().get("result");
    var address = view.get("address").asText();
    assertThat(view.get("uri").asText()).isEqualTo("bitcoin:" + address + "?sv");

    var paid = chain.pay(address, 1234).hex();
    var noticed = notice(project, " " + paid.toUpperCase(Locale.ROOT) + " ");
    assertThat(noticed.body().at("/result/pending/0").toString())
        .contains(paid, "\"satoshis\":1234", "\"confirmations\":0", "\"neededConfirmations\":1");

    var open = tenant.client().plain("GET", "/v2/projects/" + project + "/deposit", "");
    assertThat(open.body()).isEqualTo(noticed.body().get("result"));
    var documented = new Documented(tenant.client().plain("GET", "/v2/openapi.json", "").body());
    assertThat(
            documented.faults(
                "GET", "/v2/projects/{id}/deposit", 200, "application/json", open.body()))
        .isEmpty();

    chain.mine(1);
    await()
        .atMost(PATIENCE)
        .until(() -> mysql.ledger().accounts().balance(project).value() == 1234);
  }

  @Test
  void aRealInstallationRefusesPlayMoney() {
    var refused = call(tenant, project(tenant, "main"), "pay-play-money", "{\"satoshis\":5}");

    assertThat(detail(refused)).contains("501", "takes no play money");
    assertThat(tenant.client().plain("GET", "/v2/offer", "").body().get("payments").toString())
        .contains("\"address\":true", "\"playMoney\":false", "\"lightning\":false");
  }

  @Test
  void aNamedProjectIsFoundByNameAndById() {
    var id = "ab".repeat(16);
    register(id, "demo", Network.MAIN);

    var byName =
        await().atMost(PATIENCE).until(() -> open("demo"), answer -> answer.status() == 200);

    assertThat(byName.body()).isEqualTo(open(id).body());
    assertThat(open("nobody").status()).isEqualTo(404);
    assertThat(open("K%C3%A4se").status()).isEqualTo(404);
  }

  @Test
  void aNoticeSaysWhatIsWrongWithItsTransaction() {
    var project = project(tenant, "main");
    var elsewhere = chain.pay("1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH", 5);

    assertThat(detail(notice(project, "abc"))).contains("400", "64 hexadecimal digits");
    assertThat(detail(notice(project, elsewhere.hex()))).contains("400", "pays nothing to");
    for (int i = 1; i <= 5; i++) {
      assertThat(detail(notice(project, ("" + i).repeat(64)))).contains("404", "is not known");
    }
    assertThat(detail(notice(project, "6".repeat(64)))).contains("429", "still being looked up");
  }

  @Test
  void addingAListedKeyAsOwnerGetsNoTestnetAddress() {
    var project = project(tenant, "test");
    var path = "/v2/projects/" + project + "/admins/" + provider.key();
    var headers = Map.of("content-type", "application/json");
    var client = tenant.client();
    assertThat(
            client
                .send(client.sign("PUT", path, headers, RawClient.utf8("{\"role\":\"owner\"}")))
                .status())
        .isBetween(200, 201);

    assertThat(detail(call(tenant, project, "deposit", "{}"))).contains("501", "testPayers");
    assertThat(open(project).status()).isEqualTo(404);
    assertThat(
            call(provider, project(provider, "test"), "deposit", "{}")
                .body()
                .at("/result/address")
                .asText())
        .matches("[mn].{25,34}");
  }

  @Test
  void onlyTheProviderHasTheServicesCheckedByRouteOrThroughTheLedger() {
    var path = "/v2/provider/payments/check";
    var checks = new JdbiPaymentChecks(mysql.ledger().database());
    long id = checks.request();

    assertThat(post(tenant, path, "{}").status()).isEqualTo(403);
    assertThat(post(provider, path, "{}").body().at("/findings/0").toString())
        .contains("\"subject\":\"arc\"", "\"result\":\"ok\"");
    await().atMost(PATIENCE).until(() -> checks.findAnswer(id).isPresent());
  }

  /** With what the operator does. */
  private static String project(Person owner, String network) {
    var made = post(owner, "/v2/projects", "{\"name\":\"a\",\"network\":\"" + network + "\"}");
    var id = made.body().get("id").asText();
    register(id, id, network.equals("main") ? Network.MAIN : Network.TEST);
    return id;
  }

  private static void register(String id, String name, Network network) {
    mysql
        .ledger()
        .projects()
        .register(new LedgerProject(id, name, name, name, network, List.of(), Contacts.NONE));
  }

  private static RawClient.Answer open(String project) {
    return tenant.client().plain("GET", "/v2/projects/" + project + "/deposit", "");
  }

  private static RawClient.Answer notice(String project, String txid) {
    return call(tenant, project, "deposit-notice", "{\"txid\":\"" + txid + "\"}");
  }

  private static RawClient.Answer call(Person who, String project, String name, String body) {
    return post(who, "/v2/projects/" + project + "/operations/billing." + name, body);
  }

  private static RawClient.Answer post(Person who, String path, String body) {
    return who.client().send(who.client().post(path, body));
  }

  private static String detail(RawClient.Answer answer) {
    return answer.status() + " " + answer.body().path("detail").asText();
  }
}
