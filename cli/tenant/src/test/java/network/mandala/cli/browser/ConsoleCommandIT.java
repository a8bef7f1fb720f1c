package network.mandala.cli.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.cli.network.CliProcesses;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.Role;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ConsoleCommandIT {
  @RegisterExtension static final ApiServer api = ApiServer.alone();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static RunningBridge bridge;

  @TempDir private Path home;

  @BeforeAll
  static void start() {
    bridge = RunningBridge.start(api, mysql, Map.of("CONSOLE_URL", "https://console.node.test"));
    var client = api.client();
    client.resource(TestResources.namespace("installed")).create();
    client
        .configMaps()
        .inNamespace("installed")
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("mandala-bridge")
                .and()
                .addToData("bridge.yaml", "url: " + bridge.url())
                .build())
        .create();
    var demo = new Project();
    demo.setMetadata(new ObjectMetaBuilder().withName("demo").build());
    demo.setSpec(new ProjectSpec(null, null, List.of(), null, null, null, null));
    client.resource(demo).create();
  }

  @AfterAll
  static void stop() {
    bridge.close();
  }

  @Test
  void aKubeconfigGivesALinkAndTheSampleProjectToTheFirstKeyOnly() throws IOException {
    try (var first = cli("first");
        var second = cli("second")) {
      var run = first.run("console --print --namespace installed");
      second.run("console --print --namespace installed").ok();

      var key = WalletKey.parse(Files.readString(first.config().resolve("key"))).publicKey().hex();
      assertThat(identityOf(run.ok())).isEqualTo(key);
      assertThat(run.err()).contains("add " + key + " to the chart value bridge.providerKeys");
      assertThat(api.client().resources(Project.class).withName("demo").get().getSpec().admins())
          .containsExactly(new Admin(key, Role.OWNER));
    }
  }

  @Test
  void aTenantGetsALinkForTheKeyOfTheLogin() throws IOException {
    try (var tenant = cli("tenant")) {
      var login = tenant.run("login --remote " + bridge.url()).ok();

      var link = tenant.run("console --remote " + bridge.url()).ok();

      assertThat(login).endsWith("knows you as " + identityOf(link));
    }
  }

  @Test
  void aLoginNamesItsKeyAndTheClusterThatComesBeforeIt() throws IOException {
    try (var tenant = cli("returning")) {
      tenant.run("login --remote " + bridge.url()).ok();

      assertThat(tenant.run("login --remote " + bridge.url()).err())
          .contains(tenant.config().resolve("key").toString(), "add --remote " + bridge.url());
    }
  }

  @Test
  void aClusterWithoutABridgeSaysWhereToLook() throws IOException {
    try (var provider = cli("early")) {
      assertThat(provider.run("console").failed()).contains("no bridge", "mandala status");
    }
  }

  private CliProcesses cli(String person) throws IOException {
    return new CliProcesses(Files.createDirectory(home.resolve(person)))
        .with("KUBECONFIG", api.kubeconfig().toString());
  }

  private static String identityOf(String link) {
    assertThat(link).matches("https://console\\.node\\.test/sign-in#code=[\\w-]{43}");
    var code = Json.text(Map.of("code", link.replaceFirst(".*=", "")));
    return bridge
        .stranger("e1")
        .client()
        .plain("POST", "/v2/sign-in/link-identity", code)
        .body()
        .path("identityKey")
        .asText();
  }
}
