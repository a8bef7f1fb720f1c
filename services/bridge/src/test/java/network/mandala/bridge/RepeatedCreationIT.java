package network.mandala.bridge;

import static network.mandala.ledger.Fixtures.runSql;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.Documented;
import network.mandala.bridge.testing.RawClient.Answer;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.Fixtures;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A request that created a project, sent again after the project has changed hands or gone. */
class RepeatedCreationIT {
  private static final AtomicInteger FOUNDERS = new AtomicInteger(0xd0);

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;

  private final String key = UUID.randomUUID().toString();
  private ApiTenant founder;
  private String id;

  @BeforeAll
  static void start() {
    bridge = RunningBridge.start(api, mysql);
  }

  @BeforeEach
  void createOnTestnet() {
    var client = bridge.person(Integer.toHexString(FOUNDERS.incrementAndGet())).client();
    var documented = new Documented(client.plain("GET", "/v2/openapi.json", "").body());
    founder = new ApiTenant(client, documented, "");
    id = create("test").body().get("id").textValue();
    founder = new ApiTenant(client, documented, id);
  }

  @Test
  void aDeletedProjectDoesNotComeBackOnEitherNetwork() {
    openAccount(id);
    project().delete();
    mysql.ledger().projects().close(id, Instant.EPOCH);

    assertRefused(create("main"));
    assertRefused(create("test"));
    assertThat(project().get()).isNull();
  }

  @Test
  void aProjectThatWasDeletedBeforeItHadAnAccountDoesNotComeBack() {
    project().delete();

    assertRefused(create("test"));
    assertThat(project().get()).isNull();
  }

  @Test
  void aProjectThatAnEarlierReleaseCreatedIsKnownByItsAccount() {
    openAccount(id);
    runSql(mysql.ledger(), "delete from bridge_created_project where project_id = ?", id);
    project().delete();

    assertRefused(create("test"));
  }

  @Test
  void aProjectThatIsBeingDeletedIsNotHandedOut() {
    patch("{'metadata': {'finalizers': ['mandala.network/test']}}");
    project().delete();

    assertRefused(create("test"));

    patch("{'metadata': {'finalizers': null}}");
  }

  @Test
  void aFounderWhoWasRemovedLearnsNothingAboutTheProject() {
    var heir = WalletKey.parse("df".repeat(32)).publicKey().hex();
    patch("{'spec': {'admins': [{'identityKey': '" + heir + "', 'role': 'owner'}]}}");

    assertRefused(create("test"));
    assertRefused(create("main"));
  }

  /** As when the provider applies an old manifest, or an earlier bridge repeats the request. */
  @Test
  void aProjectWithTheIdOfAClosedAccountCannotTakeItsBalance() {
    var other = UUID.randomUUID().toString().replace("-", "");
    openAccount(id);
    openAccount(other);
    mysql.ledger().journal().credit(id, Satoshis.of(500), id, "paid", "a former owner");
    mysql.ledger().projects().close(id, Instant.EPOCH);

    var transfer = "{'to': '" + other + "', 'idempotencyKey': 'k'}";

    assertThat(founder.refused("billing.transfer", transfer, 409)).contains("is closed");
    assertThat(mysql.ledger().accounts().balance(id)).isEqualTo(Satoshis.of(500));
  }

  @Test
  void aProjectOnAnotherNetworkReachesNoAccountAndStillRemovesMembers() {
    Fixtures.openAccount(mysql.ledger(), id, id, Network.MAIN);
    var member = "{'identityKey': '" + bridge.person("cf").key() + "'}";

    assertThat(founder.refused("key.create", "{}", 409)).contains("another network");
    founder.call("member.put", "{'member': " + member + "}");
    assertThat(founder.call("member.credentials", member).path("keys")).isEmpty();
    founder.call("member.remove", member);
    assertThat(project().get().getSpec().admins()).hasSize(1);
  }

  private Answer create(String network) {
    return founder.send(
        "POST", "/v2/projects", "{'network': '" + network + "'}", Map.of("idempotency-key", key));
  }

  private void assertRefused(Answer answer) {
    assertThat(answer.status()).as(answer.toString()).isEqualTo(409);
    assertThat(answer.body().get("detail").textValue()).contains("use a new Idempotency-Key");
    assertThat(
            founder
                .documented()
                .faults("POST", "/v2/projects", 409, "application/problem+json", answer.body()))
        .isEmpty();
  }

  private static void openAccount(String id) {
    Fixtures.openAccount(mysql.ledger(), id, id, Network.TEST);
  }

  private void patch(String json) {
    project().patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
  }

  private Resource<Project> project() {
    return api.client().resources(Project.class).withName(id);
  }
}
