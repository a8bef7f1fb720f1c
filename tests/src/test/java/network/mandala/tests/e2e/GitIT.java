package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.http.Json;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Agents that follow a repository of a real Git server, with only the tenant's role. */
@Order(TestCluster.LONG_RUNNING)
class GitIT {
  @RegisterExtension static final TestProject PROJECT = new TestProject("git");
  private static Gitea gitea;

  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    gitea = Gitea.start(PROJECT);
  }

  @Test
  void anAgentWithOnlyAUrlAnswersAndFollowsItsBranch() throws Exception {
    gitea.call("POST", "user/repos", "{'name': 'open'}");
    Sources.write(
        folder.resolve("Procfile"), "web: node index.js\nclock: sleep 9999\nstore: sleep 9999\n");
    gitea.push(Sources.answering(folder, "first"), "ada/open", "main");

    PROJECT.apply("open", "source: {git: {url: 'http://gitea/ada/open', pollSeconds: 10}}");
    PROJECT.awaitWords("open", urlOf("open"), "first");
    PROJECT.awaitReason("open-clock", "Ready", "Running");
    PROJECT
        .agent("open-store")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"storage\": {\"size\": \"1Gi\"}}}");
    Files.delete(folder.resolve("Procfile"));
    var commit = gitea.push(Sources.answering(folder, "second"), "ada/open", "main");

    PROJECT.awaitWords("open", urlOf("open"), "second");
    assertThat(PROJECT.agent("open").get().getStatus().releases().getFirst().commit())
        .isEqualTo(commit);
    TestCluster.await().until(() -> PROJECT.agent("open-clock").get() == null);
    PROJECT.awaitReason("open-store", "Ready", "Suspended");

    PROJECT.apply("open", "source: {git: {url: 'http://gitea/ada/open', revision: gone}}");
    assertThat(PROJECT.awaitReason("open", "Fetched", "FetchFailed").getMessage())
        .contains("spec.source.git.revision", "gone", "main");
    assertThat(Web.get(urlOf("open")).body()).isEqualTo("second");
  }

  @Test
  void aPrivateRepositoryDeploysByWebhookWithPreviews() throws Exception {
    gitea.call("POST", "user/repos", "{'name': 'shop', 'private': true}");
    gitea.push(saying("first"), "ada/shop", "main");
    assertThat(follow("ada:wrong").failed()).contains("FetchFailed", "--git-token");
    var url = follow(Gitea.LOGIN).ok();
    assertThat(Web.post(url).body()).isEqualTo("first, key hidden, data true");

    var webhook =
        Json.PLAIN.readTree(
            mandala("agent", "webhook", "shop", "-o", "json", "-p", PROJECT.name()).ok());
    assertThat(Web.post(Tenant.BRIDGE + webhook.path("path").asText(), "{}").statusCode())
        .isEqualTo(403);
    int port =
        TestCluster.client()
            .services()
            .inNamespace(TestCluster.SYSTEM)
            .withName("mandala-bridge")
            .get()
            .getSpec()
            .getPorts()
            .getFirst()
            .getPort();
    gitea.call(
        "POST",
        "repos/ada/shop/hooks",
        "{'type': 'gitea', 'active': true, 'events': ['push', 'pull_request'], 'config': {'content_type': 'json', 'url': 'http://mandala-bridge.mandala-system:%d%s', 'secret': %s}}"
            .formatted(port, webhook.path("path").asText(), webhook.path("secret")));
    gitea.push(saying("second"), "ada/shop", "main");
    PROJECT.awaitWords("shop", url, "second, key hidden, data true");

    gitea.push(saying("branch"), "ada/shop", "idea");
    gitea.call("POST", "repos/ada/shop/pulls", "{'title': 'Idea', 'base': 'main', 'head': 'idea'}");
    gitea.call("POST", "orgs", "{'username': 'others'}");
    gitea.call("POST", "repos/ada/shop/forks", "{'organization': 'others'}");
    gitea.push(saying("fork"), "others/shop", "main");
    gitea.call(
        "POST", "repos/ada/shop/pulls", "{'title': 'Fork', 'base': 'main', 'head': 'others:main'}");
    assertThat(PROJECT.awaitWords("shop-pr-1", urlOf("shop-pr-1"), "branch"))
        .endsWith("key hidden, data false");
    assertThat(PROJECT.awaitWords("shop-pr-2", urlOf("shop-pr-2"), "fork"))
        .endsWith("key undefined, data false");
    assertThat(Web.get(urlOf("shop-pr-1") + "parent").body()).isEqualTo("reached");
    assertThat(Web.get(urlOf("shop-pr-2") + "parent").body()).isEqualTo("blocked");

    gitea.call("PATCH", "repos/ada/shop/pulls/1", "{'state': 'closed'}");
    TestCluster.await()
        .until(
            () ->
                PROJECT.agent("shop-pr-1").get() == null
                    && TestCluster.client()
                            .persistentVolumeClaims()
                            .inNamespace(PROJECT.namespace())
                            .withName("shop-pr-1-data")
                            .get()
                        == null);
  }

  private static CommandLine.Result follow(String token) {
    return mandala(
        Map.of("GIT_TOKEN", token),
        "agent",
        "push",
        "http://gitea/ada/shop.git",
        "--git-token",
        "--poll=24h",
        "--previews=all",
        "--volume=data",
        "--secret=KEY=hidden",
        "-p",
        PROJECT.name());
  }

  private Path saying(String word) {
    return Sources.write(
        folder.resolve("index.js"),
        """
    const fs = require('node:fs');
    require('node:http').createServer(async (request, response) => {
      if (request.method === 'POST') fs.writeFileSync('data/row', '');
      response.end(request.url === '/parent'
        ? await fetch('http://shop', { signal: AbortSignal.timeout(5000) }).then(() => 'reached', () => 'blocked')
        : `%s, key ${process.env.KEY}, data ${fs.existsSync('data/row')}`);
    }).listen(process.env.PORT);
    """
            .formatted(word));
  }

  private static String urlOf(String agent) {
    return gitea.url().replace("//gitea.", "//" + agent + ".");
  }
}
