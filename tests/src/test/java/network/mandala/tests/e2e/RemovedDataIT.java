package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.ReleaseState;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A shop's note and rows outlive a careless push, kubectl, and the deletion of its agent. */
@Order(TestCluster.LONG_RUNNING)
class RemovedDataIT {
  private static final String DATA =
      "'agent': {}, 'storage': {'enabled': true, 'size': '1Gi'}, 'databases': {'mysql': true}";
  private static final String BRIDGE =
      System.getenv().getOrDefault("MANDALA_NODE", "http://localhost:7777");

  @RegisterExtension static final TestProject PROJECT = new TestProject("removed");
  @TempDir private Path source;
  @TempDir private Path home;

  @Test
  void aTenantWithTheRoleRestoresWhatKubectlRemoved() throws IOException {
    var project = "--project=" + PROJECT.name();
    var url = fill(mandala("agent", "push", Sources.shop(source, DATA).toString(), project).ok());
    assertRefused(mandala("agent", "push", Sources.test("shop").toString(), project), url);
    var kubeconfig = RoleKubeconfig.of(PROJECT.name(), "edit");
    var role = "--kubeconfig=" + kubeconfig;

    try (var tenant =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(Files.readString(kubeconfig)))
            .build()) {
      var merge = PatchContext.of(PatchType.JSON_MERGE);
      var claim =
          tenant.persistentVolumeClaims().inNamespace(PROJECT.namespace()).withName("shop-data");
      tenant
          .resource(PROJECT.agent("shop").get())
          .patch(merge, "{\"spec\": {\"storage\": null, \"databases\": null}}");
      TestCluster.await()
          .untilAsserted(
              () ->
                  assertThat(mandala("data", "list", project, role).ok())
                      .contains("shop-data", "shop-mysql"));
      for (var change :
          List.of(
              "'labels': null",
              "'finalizers': ['a.b/c']",
              "'annotations': {'mandala.network/kept-until': null}")) {
        assertThatThrownBy(
                () -> claim.patch(merge, ("{'metadata': {" + change + "}}").replace('\'', '"')))
            .hasMessageContaining("ValidatingAdmissionPolicy 'mandala-claims'");
      }
    }
    TestCluster.await()
        .until(
            () ->
                PROJECT.agent("shop").get().getStatus().releases().getFirst().state()
                    == ReleaseState.ACTIVE);
    assertThat(mandala("agent", "rollback", "shop", project, role).failed()).contains("refused");

    mandala("data", "restore", "shop", project, role).ok();

    assertWhole(url);
  }

  @Test
  void aTenantWithAKeyRestoresTheDataOfADeletedAgent() throws IOException {
    withKey("login").ok();
    withKey("project", "create", "shop").ok();
    try {
      var url = fill(withKey("agent", "push", Sources.shop(source, DATA).toString()).ok());
      assertRefused(withKey("agent", "push", Sources.test("shop").toString()), url);
      withKey("agent", "delete", "shop").ok();
      withKey("agent", "push", source.toString()).ok();
      assertThat(Web.get(url + "note").body()).contains("ENOENT");

      withKey("data", "restore", "shop").ok();

      assertWhole(url);
      assertThat(withKey("data", "purge", "shop", "--yes").ok())
          .contains("shop-data.2", "shop-mysql.2");
      assertThat(withKey("data", "list", "-o", "json").json()).isEmpty();
      assertWhole(url);
    } finally {
      assertThat(
              withKey("project", "delete", "shop", "-o", "json")
                  .json()
                  .path("balanceSatoshis")
                  .asLong())
          .isPositive();
    }
  }

  private static String fill(String url) {
    Web.awaitWords(url + "note/write/kept", "kept");
    Web.awaitWords(url + "mysql/write/kept", "kept");
    return url;
  }

  private static void assertRefused(CommandLine.Result push, String url) {
    assertThat(push.failed()).contains("/data", "mysql", "--delete-data");
    assertWhole(url);
  }

  private static void assertWhole(String url) {
    assertThat(Web.get(url + "note").body()).isEqualTo("kept");
    assertThat(Web.get(url + "mysql/read").body()).isEqualTo("kept");
  }

  private CommandLine.Result withKey(String... words) {
    return mandala(
        Map.of("XDG_CONFIG_HOME", home.toString(), "MANDALA_PROJECT", "shop"),
        Stream.concat(Stream.of(words), Stream.of("--remote", BRIDGE)).toArray(String[]::new));
  }
}
