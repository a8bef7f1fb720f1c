package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A tenant with only a key hides a secret from an agent, and limits its hosts. */
class EgressIT {
  @RegisterExtension static final TestProject OUTSIDE = new TestProject("outside");

  private static final String SECRET = UUID.randomUUID().toString();
  private static final String CURL = "curl -sS -m 20 -H \"Authorization: Bearer $TOKEN\" ";
  private static final String SERVE =
      "exec node -e \"console.log(process.env.TOKEN); http.createServer((_, answer) => answer.end('sibling')).listen(8080); process.on('SIGTERM', () => process.exit())\"";

  @TempDir private Path folder;
  private Tenant tenant;
  private String namespace;
  private String first;
  private String second;

  @Test
  void clientsUseASecretThatTheAgentNeverHasAndReachNoOtherHost() throws Exception {
    try (var created = Tenant.create(Tenant.Way.KEY)) {
      tenant = created;
      namespace = Namespaces.ofProject(tenant.project());
      var hosts = OutsideHosts.start(OUTSIDE, SECRET, folder);
      first = hosts.name("first");
      second = hosts.name("second");
      tenant.awaitWelcomeCredit();
      push("free", "");
      hosts.openTo(namespace);
      push("bot", " --secret TOKEN=%s --secret-host TOKEN=%s".formatted(SECRET, first));

      curlGitAndOpenAiSendTheSecret();
      noVariableFileOrLogHasIt();
      theSecondServerIsRefused();
      onlyItsAgentReachesTheProxy();
      theOptionOfTheLogAllowsTheHostWithoutARestart();
      nothingOpensWhileTheProxyIsDown();
    }
  }

  private void curlGitAndOpenAiSendTheSecret() throws Exception {
    var client =
        Sources.write(
            folder.resolve("client/chat.mjs"), Files.readString(Sources.test("egress/chat.mjs")));
    CommandLine.run(
            "npm", "pack", "openai@6.49.0", "--prefer-offline", "--pack-destination=" + client)
        .ok();
    tenant.run("agent cp", client, "bot:/tmp/client").ok();

    assertThat(in("bot", CURL + "https://" + first + " | tee /tmp/answer"))
        .startsWith("welcome, Bearer ****");
    assertThat(
            in(
                "bot",
                "git clone -q https://ada:$TOKEN@%s/.git /tmp/clone && git -C /tmp/clone log --format=%%s"
                    .formatted(first)))
        .isEqualTo("cloned");
    assertThat(
            in(
                "bot",
                "cd /tmp/client && tar xzf *.tgz && node --no-warnings chat.mjs https://" + first))
        .isEqualTo("streamed");
  }

  private void noVariableFileOrLogHasIt() throws Exception {
    var search = "grep -rlsF -D skip %s /proc/[0-9]*/environ /etc /run /tmp /home /dev/shm";
    assertThat(in("bot", search.formatted("$TOKEN"))).contains("environ", "/tmp/clone");
    assertThat(in("bot", search.formatted(SECRET))).isEmpty();
    assertThat(tenant.run("agent logs bot").ok())
        .contains("mandala-TOKEN-placeholder")
        .doesNotContain(SECRET);
  }

  private void theSecondServerIsRefused() throws Exception {
    assertThat(in("free", CURL + "-k https://" + second)).startsWith("second got");
    assertThat(in("bot", CURL + "-k https://" + second)).contains("403");
    assertThat(in("bot", CURL + "-kL https://" + first + "/away")).contains("403");
    assertNoConnection("bot", "--noproxy '*' https://" + second);
    assertThat(tenant.run("agent logs bot").ok())
        .contains("mandala agent set bot --allow-host " + second);
  }

  private void onlyItsAgentReachesTheProxy() throws Exception {
    assertThat(in("bot", CURL + "http://free")).isEqualTo("sibling");
    assertNoConnection("free", "--proxy bot-egress-proxy:3128 https://" + first);
  }

  private void theOptionOfTheLogAllowsTheHostWithoutARestart() throws Exception {
    var before = pod("bot", "agent").getMetadata().getUid();
    tenant.run("agent set bot --allow-host " + second).ok();

    TestCluster.await()
        .untilAsserted(
            () ->
                assertThat(in("bot", CURL + "-k https://" + second))
                    .isEqualTo("second got Bearer mandala-TOKEN-placeholder"));
    assertThat(in("bot", CURL + "https://" + first)).startsWith("welcome");
    assertThat(pod("bot", "agent").getMetadata().getUid()).isEqualTo(before);
  }

  /** With a full quota, the proxy's next pod cannot start. */
  private void nothingOpensWhileTheProxyIsDown() throws Exception {
    var client = TestCluster.client();
    var quota =
        client.resource(
            new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName("full")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .addToHard("pods", new Quantity("0"))
                .endSpec()
                .build());
    quota.create();
    TestCluster.await()
        .ignoreExceptions()
        .until(() -> quota.get().getStatus().getUsed().containsKey("pods"));
    var proxy = client.resource(pod("bot", "egress"));
    proxy.delete();
    TestCluster.await().until(() -> proxy.get() == null);

    assertNoConnection("bot", "https://" + first);
    assertNoConnection("bot", "--noproxy '*' https://" + first);
    TestCluster.await()
        .untilAsserted(
            () ->
                assertThat(tenant.run("agent status bot").out())
                    .contains("without its egress proxy"));
  }

  private void push(String name, String options) {
    var manifest =
        Map.of(
            "schema",
            "mandala-agent",
            "name",
            name,
            "agent",
            Map.of("image", OutsideHosts.IMAGE, "command", SERVE, "runAsUser", 65532),
            "ports",
            List.of(8080),
            "maxPods",
            1);
    tenant
        .run(
            "agent push" + options,
            Sources.write(folder.resolve(name + "/agent-manifest.json"), Json.text(manifest)))
        .ok();
  }

  /** A network rejects the packets, which is curl's code 7, or drops them, which is 28. */
  private void assertNoConnection(String agent, String arguments) throws Exception {
    assertThat(in(agent, "curl -sk -m 5 " + arguments + "; echo $?")).isIn("7", "28");
  }

  private String in(String agent, String script) throws Exception {
    var output = new ByteArrayOutputStream();
    try (var exec =
        TestCluster.client()
            .pods()
            .resource(pod(agent, "agent"))
            .inContainer("agent")
            .writingOutput(output)
            .exec("sh", "-c", "exec 2>&1; " + script)) {
      exec.exitCode().get(2, TimeUnit.MINUTES);
    }
    return output.toString(StandardCharsets.UTF_8).strip();
  }

  private Pod pod(String agent, String component) {
    return TestCluster.client()
        .pods()
        .inNamespace(namespace)
        .withLabels(Map.of(LabelKeys.AGENT, agent, LabelKeys.COMPONENT, component))
        .list()
        .getItems()
        .stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .findFirst()
        .orElseThrow();
  }
}
