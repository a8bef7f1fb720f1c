package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.SignUpRig;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.tenant.api.InvitationCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Races, limits and secrecy. The model-based test has who may make and use a link. */
class InvitationLinksIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  @AutoClose private static SignUpRig rig;
  private final RunningBridge.Person owner = rig.newcomer();
  private final String project =
      rig.call(owner, "POST", "/projects", "{'name': 'Con Shop'}", 201).path("id").asText();

  @BeforeAll
  static void start() {
    rig = new SignUpRig(API, MYSQL, Map.of("CONSOLE_URL", "https://console.node.test"));
  }

  @Test
  void ofSeveralWhoUseALinkAtOnceOneBecomesAViewerWithItsLabel() throws InterruptedException {
    var url = call("invite.create", "{'label': 'Ada'}", 200).path("url").asText();
    var joins =
        Stream.generate(rig::newcomer)
            .limit(6)
            .<Callable<Integer>>map(guest -> () -> join(guest, url))
            .toList();

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(joins))
          .map(Future::resultNow)
          .containsExactlyInAnyOrder(200, 404, 404, 404, 404, 404);
    }

    assertThat(url).startsWith("https://console.node.test/join#mj_");
    assertThat(call("member.list", "{}", 200).findValuesAsText("role"))
        .containsExactly("owner", "viewer");
    assertThat(call("member.labels", "{}", 200)).map(JsonNode::asText).containsExactly("Ada");
  }

  @Test
  void noCodeOrValueIsKeptAndTheAuditLogHasTheNames() {
    var code = call("invite.create", "{'role': 'admin'}", 200).path("code").asText();
    assertThat(join(owner, code)).isEqualTo(200);
    call("variable.set", "{'agent': 'chat', 'secrets': {'TOKEN': '" + code + "'}}", 404);

    var changes = call("project.changes", "{}", 200);
    var links = call("invite.list", "{}", 200);
    var stored = API.client().resources(Project.class).withName(project).get();

    assertThat(links).hasSize(1);
    assertThat(changes.findValuesAsText("subject"))
        .containsExactly("agent chat; set TOKEN", "role admin");
    assertThat(Json.text(List.of(changes, links, stored)))
        .doesNotContain(InvitationCode.parse(code).secret());
  }

  @Test
  void badInputAndTheTwentyFirstLinkAreRefused() {
    for (var bad :
        List.of(
            "'lifetimeSeconds': 0",
            "'lifetimeSeconds': 2592001",
            "'role': 'deployer'",
            "'label': 'a\\nb'",
            "'label': '" + "x".repeat(61) + "'")) {
      call("invite.create", "{" + bad + "}", 400);
    }
    assertThat(join(rig.newcomer(), "mj_" + project)).isEqualTo(400);
    for (int i = 0; i < 20; i++) {
      call("invite.create", "{}", 200);
    }

    call("invite.create", "{}", 400);

    assertThat(call("invite.list", "{}", 200)).hasSize(20);
  }

  @Test
  void aLinkIsRevokedByItselfAsWellAsByItsId() {
    var url = call("invite.create", "{}", 200).path("url").asText();

    call("invite.revoke", "{'id': '" + url + "'}", 200);

    assertThat(join(rig.newcomer(), url)).isEqualTo(404);
  }

  @Test
  void aLinkIsRefusedWhileItsMakerIs() {
    var code = call("invite.create", "{}", 200).path("code").asText();

    try (var refusing =
        new SignUpRig(API, MYSQL, Map.of("REFUSED_KEYS", "['" + owner.key() + "']"))) {
      assertThat(
              refusing
                  .send(
                      refusing.newcomer(),
                      "POST",
                      "/projects/" + project + "/join",
                      "{'code': '" + code + "'}")
                  .status())
          .isEqualTo(404);
    }
  }

  private int join(RunningBridge.Person who, String code) {
    return rig.send(who, "POST", "/projects/" + project + "/join", "{'code': '" + code + "'}")
        .status();
  }

  private JsonNode call(String operation, String body, int status) {
    return rig.call(
            owner, "POST", "/projects/" + project + "/operations/" + operation, body, status)
        .path("result");
  }
}
