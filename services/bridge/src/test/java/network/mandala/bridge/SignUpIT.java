package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import network.mandala.bridge.testing.RunningBridge.Person;
import network.mandala.bridge.testing.SignUpRig;
import network.mandala.crds.project.Isolation;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Quota;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Who may create a project, and what it starts with. */
class SignUpIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static final String INVITATIONS = "/provider/invitations";

  @AutoClose private SignUpRig rig;

  @Test
  void anInvitationAdmitsOneKeyOnBothApis() {
    start(Map.of("SIGN_UP", "invited"));
    var guest = rig.newcomer();
    var stranger = rig.newcomer();
    var body = invited();

    assertThat(create(guest, "{}", 403).toString()).contains("--invitation", guest.key());
    guest.call("/project/create", "{}", 403);
    create(guest, "{'invitation': 'short'}", 400);
    create(guest, body, 201);
    create(guest, body, 201);
    guest.createProject();

    assertThat(create(stranger, body, 403).toString()).contains("used by another key");
    stranger.call("/project/create", invited().replace('\'', '"'), 200);
  }

  @Test
  void aKeyIsInvitedWithoutACodeUntilThatIsRevoked() {
    start(Map.of("SIGN_UP", "invited"));
    var guest = rig.newcomer();
    var body = "{'identityKey': '" + guest.key() + "'}";
    var first = rig.call(rig.provider(), "POST", INVITATIONS, body, 201);

    rig.call(rig.provider(), "DELETE", INVITATIONS + "/" + first.path("id"), "", 200);
    guest.call("/project/create", "{}", 403);
    rig.call(rig.provider(), "POST", INVITATIONS, body, 201);

    assertThat(guest.createProject()).hasSize(32);
    assertThat(first.has("code")).isFalse();
  }

  @Test
  void closedSignUpKeepsTenantsAndTheirColleaguesWorking() {
    start(Map.of());
    var tenant = rig.bridge().person("c105");
    var project = tenant.createProject();
    rig.close();
    start(Map.of("SIGN_UP", "closed"));
    tenant = rig.bridge().stranger("c105");
    var colleague = rig.newcomer();

    tenant.createProject();
    tenant.call(
        "/project/" + project + "/addAdmin",
        "{\"identityKeyOrEmail\": \"" + colleague.key() + "\"}",
        200);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> colleague.call("/project/" + project + "/info", "{}", 200));
    colleague.call("/project/create", "{}", 403);
    assertThat(create(colleague, invited(), 403).toString()).contains("Sign-up is closed");
    create(rig.provider(), "{}", 201);
  }

  @Test
  void aNewProjectFollowsTheTemplate() {
    start(
        Map.of(
            "PROJECT_TEMPLATE_QUOTA_CPU",
            "500m",
            "PROJECT_TEMPLATE_QUOTA_PODS",
            "3",
            "PROJECT_TEMPLATE_RUNTIME_CLASS_NAME",
            "gvisor",
            "PROJECT_TEMPLATE_NODE_SELECTOR",
            "{pool: tenants}",
            "PROJECT_TEMPLATE_RECLAIM_AFTER",
            "30d",
            "PROJECT_TEMPLATE_DEPOSIT_SATOSHIS",
            "900"));

    var view = create(rig.newcomer(), "{}", 201);

    var project = stored(view);
    assertThat(view.path("state").asText()).isEqualTo("UNPAID");
    assertThat(project.getSpec().quota()).isEqualTo(new Quota("500m", null, null, null, 3));
    assertThat(project.getSpec().isolation())
        .isEqualTo(new Isolation(null, "gvisor", null, Map.of("pool", "tenants"), null));
    assertThat(project.getSpec().funding().reclaimAfter()).isEqualTo("30d");
    assertThat(FirstDeposit.satoshis(project)).isEqualTo(900);
  }

  @Test
  void theWelcomeCreditGoesToOneProjectOfEachInvitation() {
    start(Map.of("PROJECT_FREE_BALANCE", "5000"));
    var guest = rig.newcomer();
    var body = invited();

    assertThat(isWelcomed(guest, "{}")).isFalse();
    assertThat(isWelcomed(guest, body)).isTrue();
    assertThat(isWelcomed(guest, body)).isFalse();
    assertThat(isWelcomed(guest, "{}")).isFalse();
  }

  @Test
  void aProviderCanWelcomeEveryone() {
    start(
        Map.of(
            "PROJECT_FREE_BALANCE",
            "5000",
            "PROJECT_WELCOME",
            "everyone",
            "PROJECT_TEMPLATE_DEPOSIT_SATOSHIS",
            "9000"));

    assertThat(isWelcomed(rig.newcomer(), "{}")).isTrue();
  }

  private void start(Map<String, String> settings) {
    rig = new SignUpRig(API, MYSQL, settings);
  }

  private boolean isWelcomed(Person who, String body) {
    return !FirstDeposit.appliesTo(stored(create(who, body, 201)));
  }

  private String invited() {
    return "{'invitation': '%s'}"
        .formatted(rig.call(rig.provider(), "POST", INVITATIONS, "{}", 201).path("code").asText());
  }

  private JsonNode create(Person who, String body, int status) {
    return rig.call(who, "POST", "/projects", body, status);
  }

  private static Project stored(JsonNode view) {
    return API.client().resources(Project.class).withName(view.path("id").asText()).require();
  }
}
