package network.mandala.bridge;

import static network.mandala.ledger.Fixtures.runSql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import network.mandala.bridge.testing.RawClient;
import network.mandala.bridge.testing.RunningBridge.Person;
import network.mandala.bridge.testing.SignUpRig;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.apikey.KeyUse;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.tenant.api.view.KeyView;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ends of credentials that the model-based test cannot see: races, crashes and older data. */
class CredentialParentsIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static final String ADMIN_TOKEN = "{'role': 'admin', 'lifetimeSeconds': 3600}";

  @AutoClose private SignUpRig rig;
  private Person owner;
  private Person admin;
  private String project;

  @BeforeEach
  void start() {
    rig = new SignUpRig(API, MYSQL, Map.of());
    owner = rig.newcomer();
    admin = rig.newcomer();
    project = rig.withAccount(owner.createProject());
    rig.bridge().give(project, Namespaces.ofProject(project));
    addAdmin();
  }

  @Test
  void listsShowWhoMadeEachKeyAndWithWhatItEnds() {
    var token = call(admin, "token.create", ADMIN_TOKEN);
    var parent = "token:" + token.path("id");
    MYSQL.ledger().apiKeys().create(project, "older", KeyLimits.NONE, null);
    call(admin, "key.create", "{'name': 'member'}");

    var made = withToken(token, "key.create", "{'name': 'ci'}").body().path("result");

    assertThat(made.path("expiresAt")).isEqualTo(token.path("expiresAt"));
    assertThat(keys())
        .extracting(KeyView::name, KeyView::createdBy, KeyView::parent)
        .containsExactly(
            tuple("ci", parent, parent),
            tuple("member", admin.key(), admin.key()),
            tuple("older", null, "project"));
    assertThat(token.path("parent").asText()).isEqualTo(admin.key());
  }

  @Test
  void anAdoptedKeyKeepsItsMakerAndItsOwnExpiry() {
    var token = call(admin, "token.create", ADMIN_TOKEN);
    var made = withToken(token, "key.create", "{'lifetimeSeconds': 86400}").body().path("result");
    var id = "{'id': " + made.path("id") + "}";

    call(owner, "key.adopt", id);
    var adopted = call(owner, "key.adopt", id);

    assertThat(adopted.path("createdBy").asText()).isEqualTo("token:" + token.path("id"));
    assertThat(adopted.path("parent").asText()).isEqualTo(owner.key());
    assertThat(
            Duration.between(
                Instant.parse(made.path("expiresAt").asText()),
                Instant.parse(adopted.path("expiresAt").asText())))
        .isBetween(Duration.ofHours(23), Duration.ofHours(24));
  }

  @Test
  void aKeyWithoutARecordedParentOutlastsEveryMember() {
    MYSQL.ledger().apiKeys().create(project, "older", KeyLimits.NONE, null);

    removeAdmin();

    assertThat(keys()).extracting(KeyView::state).containsExactly("usable");
  }

  @Test
  void noKeyThatIsMadeDuringARemovalOutlastsIt() throws Exception {
    var token = call(admin, "token.create", ADMIN_TOKEN);
    var made = new AtomicInteger();
    List<Supplier<RawClient.Answer>> makers =
        List.of(
            () -> withToken(token, "key.create", "{}"),
            () -> rig.send(admin, "POST", path("key.create"), "{}"));

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 6; i++) {
        var maker = makers.get(i % 2);
        threads.execute(
            () -> {
              while (made.get() < 500 && maker.get().status() == 200) {
                made.incrementAndGet();
              }
            });
      }
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(5))
          .until(() -> made.get() > 10);
      removeAdmin();
    }

    assertThat(keys()).extracting(KeyView::state).containsOnly("revoked");
  }

  @Test
  void whatWasOrphanedWhileNoBridgeRanIsRevokedAtItsStart() {
    var token = call(owner, "token.create", ADMIN_TOKEN);
    withToken(token, "key.create", "{'name': 'of a revoked token'}");
    call(owner, "key.create", "{'name': 'kept'}");
    var other = rig.withAccount(owner.createProject());
    var member = "{'member': {'identityKey': '%s'}}".formatted(admin.key());
    rig.call(owner, "POST", "/projects/" + other + "/operations/member.put", member, 200);
    rig.call(admin, "POST", "/projects/" + other + "/operations/key.create", "{}", 200);
    rig.close();
    // As an earlier release revokes and removes.
    runSql(
        MYSQL.ledger(),
        "update bridge_token set revoked = true where id = ?",
        token.path("id").asLong());
    API.client()
        .resources(Project.class)
        .withName(other)
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\": \"remove\", \"path\": \"/spec/admins/1\"}]");

    rig = new SignUpRig(API, MYSQL, Map.of());

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> {
              assertThat(liveKeysOf(project)).containsExactly("kept");
              assertThat(liveKeysOf(other)).isEmpty();
            });
  }

  @Test
  void anUploadUrlEndsWithTheRoleOfItsCreator() {
    var url = admin.call("/project/" + project + "/deploy", "{}", 200).path("url").asText();
    Supplier<String> upload =
        () ->
            admin
                .client()
                .plain("POST", URI.create(url).getPath(), "")
                .body()
                .path("error")
                .asText();
    assertThat(upload.get()).contains("balance");

    removeAdmin();

    assertThat(upload.get()).contains("may no longer deploy");
  }

  @Test
  void aBlockedProjectTakesAccessAwayOnEveryRouteAndGivesNone() {
    var target = "{\"identityKeyOrEmail\": \"" + admin.key() + "\"}";
    var provider = rig.provider().client();
    provider.send(
        provider.sign(
            "PUT",
            "/v2/provider/projects/" + project + "/block",
            Map.of(),
            RawClient.utf8("{\"reason\": \"abuse\"}")));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> rig.send(owner, "GET", "/projects/" + project, "").body().has("block"));

    call(owner, "token.list", "{}");
    call(owner, "project.changes", "{}");
    owner.call("/project/" + project + "/removeAdmin", target, 200);

    owner.call("/project/" + project + "/addAdmin", target, 403);
    var member = "{'member': {'identityKey': '%s', 'role': 'viewer'}}".formatted(admin.key());
    assertThat(rig.call(owner, "POST", path("member.put"), member, 403).path("code").asText())
        .isEqualTo("PROJECT_BLOCKED");
  }

  private List<String> liveKeysOf(String account) {
    return MYSQL.ledger().apiKeys().of(account, YearMonth.of(2026, 1)).stream()
        .map(KeyUse::key)
        .filter(key -> key.revokedAt() == null)
        .map(ApiKey::name)
        .toList();
  }

  private void addAdmin() {
    call(owner, "member.put", "{'member': {'identityKey': '%s'}}".formatted(admin.key()));
  }

  private void removeAdmin() {
    call(owner, "member.remove", "{'identityKey': '%s'}".formatted(admin.key()));
  }

  private List<KeyView> keys() {
    return List.of(Json.PLAIN.convertValue(call(owner, "key.list", "{}"), KeyView[].class));
  }

  private JsonNode call(Person who, String operation, String body) {
    return rig.call(who, "POST", path(operation), body, 200).path("result");
  }

  private RawClient.Answer withToken(JsonNode token, String operation, String body) {
    return owner
        .client()
        .bearer(
            token.path("token").asText(),
            "POST",
            "/v2" + path(operation),
            Map.of(),
            RawClient.utf8(body.replace('\'', '"')));
  }

  private String path(String operation) {
    return "/projects/" + project + "/operations/" + operation;
  }
}
