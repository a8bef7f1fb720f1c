package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.SignUpRig;
import network.mandala.crds.format.Formats;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.project.JdbiProjectAddresses;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AddressesIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  @AutoClose private static SignUpRig rig;
  private final RunningBridge.Person owner = rig.newcomer();
  private final String project =
      rig.call(owner, "POST", "/projects", "{'name': 'Con Shop'}", 201).path("id").asText();

  @BeforeAll
  static void start() {
    rig = new SignUpRig(API, MYSQL, Map.of());
  }

  @Test
  void anAddressOutlivesARenameAndTheLossOfItsAnnotation() {
    var before = call(project, "address.get", "{}");

    API.client()
        .resources(Project.class)
        .withName(project)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"annotations\": null}, \"spec\": {\"displayName\": \"blog\"}}");

    assertThat(before.path("main").asText()).startsWith("con-shop-");
    assertThat(call(project, "address.use", "{'readable': true}")).isEqualTo(before);
  }

  @Test
  void theLabelOfADeletedProjectIsNotGivenAgain() {
    var label = call(project, "address.get", "{}").path("readable").asText();
    rig.call(owner, "DELETE", "/projects/" + project, "", 202);
    var candidates = List.of(label, "next-k7x2p4").iterator();

    assertThat(
            new JdbiProjectAddresses(MYSQL.ledger().database())
                .claim("0".repeat(32), candidates::next))
        .isEqualTo("next-k7x2p4");
  }

  @Test
  void anOlderClientsProjectGetsOneOnRequestAndKeepsItWhenItGoesBack() {
    var older = owner.createProject();
    assertThat(call(older, "address.get", "{}").has("readable")).isFalse();

    var label = call(older, "address.use", "{'readable': true}").path("main").asText();
    var back = call(older, "address.use", "{'readable': false}");

    assertThat(back.path("main").asText()).isEqualTo(older);
    assertThat(back.path("readable").asText()).isEqualTo(label).matches(Formats.ADDRESS_LABEL);
  }

  private JsonNode call(String id, String operation, String body) {
    return rig.call(owner, "POST", "/projects/" + id + "/operations/" + operation, body, 200)
        .path("result");
  }
}
