package network.mandala.admin.abuse;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.cli.Main;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.kubernetes.FieldManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** From a complaint to a block, on a real API server. */
class AbuseCommandsIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();

  private record Result(int exitCode, String text) {}

  @Test
  void aBlockSurvivesAnotherCreateAndIsLifted() {
    FieldManager.CLI.apply(API.client(), Project.class, null, "spam", Map.of());

    assertThat(project("block", "spam", "--reason", "Phishing <page>").text())
        .contains("is blocked");
    FieldManager.CLI.apply(API.client(), Project.class, null, "spam", Map.of("displayName", "x"));
    assertThat(spam().getSpec().block().reason()).isEqualTo("Phishing <page>");

    assertThat(project("unblock", "spam").text()).contains("is unblocked");
    assertThat(spam().getSpec().block()).isNull();
    assertThat(project("unblock", "spam").exitCode()).isZero();
  }

  @Test
  void mistakesAreNamed() {
    assertThat(project("block", "nobody", "--reason", "x").text())
        .contains("there is no project nobody");
    assertThat(project("block", "spam", "--reason", " ").text())
        .contains("--reason must be one line");
    assertThat(project("find", "two words").text()).contains("must be a host name or a URL");
    assertThat(project("find", "unknown.example").exitCode()).isEqualTo(1);
  }

  @Test
  void aHostLeadsToItsProjectAndAClaimIsMarkedAsOne() {
    agent("serves", "Verified");
    agent("claims", "Pending");

    assertThat(project("find", "hxxps://shop.serves.node[.]test/login").text())
        .containsPattern("serves +Agent +shop +default host")
        .doesNotContain("claims");
    assertThat(project("find", "shop-frontend.serves.node.test").text()).contains("default host");
    assertThat(project("find", "bank.example").text())
        .containsPattern("serves +Agent +shop +custom domain")
        .containsPattern("claims +Agent +shop +claimed, not verified");
  }

  private static void agent(String project, String domainState) {
    var namespace = "mandala-project-" + project;
    var client = API.client();
    client.resource(TestResources.namespace(namespace)).create();
    FieldManager.CLI.apply(
        client, Agent.class, namespace, "shop", Map.of("source", Map.of("image", "a")));
    client
        .resources(Agent.class)
        .inNamespace(namespace)
        .withName("shop")
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
        {"status": {"url": "https://shop.%s.node.test/", "frontendUrl": "https://frontend.%1$s.node.test/",
          "domains": [{"host": "bank.example", "state": "%s"}]}}
        """
                .formatted(project, domainState));
  }

  private static Project spam() {
    return API.client().resources(Project.class).withName("spam").get();
  }

  private static Result project(String... arguments) {
    var all = new ArrayList<>(List.of("project"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--kubeconfig", API.kubeconfig().toString()));
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    int exitCode =
        Main.commandLine().setOut(writer).setErr(writer).execute(all.toArray(String[]::new));
    return new Result(exitCode, text.toString());
  }
}
