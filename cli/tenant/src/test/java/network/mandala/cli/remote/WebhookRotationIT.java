package network.mandala.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.view.GitWebhook;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.client.SignedClient;
import network.mandala.tenant.client.TenantClient;
import network.mandala.tenant.service.GitWebhooks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Replacing a project's webhook secret, at a bridge on a real API server. */
class WebhookRotationIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static final String OPENED =
      """
      {"object_kind": "merge_request", "project": {"default_branch": "main"}, "object_attributes":
        {"iid": 7, "state": "opened", "target_branch": "main", "source_project_id": 1, "target_project_id": 1}}
      """;
  private static final String RECORD = ResourceAnnotations.PULL_REQUEST_PREFIX + 7;

  private static RunningBridge bridge;
  private static BridgeClient client;
  private ProjectApi owner;

  @BeforeAll
  static void start() {
    bridge = RunningBridge.start(API, MYSQL);
    var url = BridgeUrl.parse(bridge.url());
    client = new BridgeClient(url, new SignedClient(url, WalletKey.parse("83".repeat(32)), null));
  }

  @AfterAll
  static void stop() {
    client.close();
    bridge.close();
  }

  @BeforeEach
  void createProject() {
    var api = new TenantClient(client);
    var id = api.createProject(UUID.randomUUID().toString(), Map.of()).getMetadata().getName();
    bridge.give(id, Namespaces.ofProject(id));
    owner = new ProjectApi(api, id);
    var git = Map.of("url", "https://git.test/ada/shop", "previews", "Branches");
    for (var name : Set.of("shop", "blog")) {
      FieldManager.CLI.apply(
          API.client(),
          Agent.class,
          Namespaces.ofProject(id),
          name,
          Map.of("source", Map.of("git", git)));
    }
  }

  @Test
  void theOldSecretAndWhatItRecordedEndForEveryAgent() throws IOException, InterruptedException {
    var old = owner.pushes().webhook("blog");
    assertThat(deliver(old)).isEqualTo(200);
    assertThat(annotations("blog")).containsKey(RECORD);

    var rotated = owner.pushes().rotateWebhook("shop");

    assertThat(deliver(old)).isEqualTo(403);
    assertThat(annotations("blog")).doesNotContainKey(RECORD);
    assertThat(owner.pushes().webhook("shop")).isEqualTo(rotated);
    assertThat(deliver(rotated)).isEqualTo(200);
    assertThat(annotations("shop")).containsKey(RECORD);
  }

  @Test
  void aDeliveryThatBeganBeforeTheRotationRecordsNothing() throws IOException {
    var checked = owner.pushes().rotateWebhook("shop").secret();
    var webhooks = new GitWebhooks(API.client(), FieldManager.BRIDGE, Clock.systemUTC());
    var event = Json.PLAIN.readTree(OPENED);

    owner.pushes().rotateWebhook("shop");

    assertThatThrownBy(() -> webhooks.deliver(owner.name(), "shop", event, checked))
        .hasMessageContaining("was replaced");
    assertThat(annotations("shop")).doesNotContainKey(RECORD);
  }

  @Test
  void aBlockedProjectCanRotateCloseAndSuspendButOpenNothing() {
    var old = owner.pushes().webhook("shop");
    ProjectBlock.set(API.client(), FieldManager.CLI, owner.name(), "spam");
    await()
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> owner.pushes().webhook("shop"))
                    .hasMessageContaining("blocked"));

    assertThat(owner.pushes().rotateWebhook("shop")).isNotEqualTo(old);
    owner.agents().access("shop", AccessChoice.of(Access.MEMBERS));
    owner.agents().suspend("shop");

    for (var wider :
        List.of(
            AccessChoice.of(Access.PUBLIC), new AccessChoice(null, List.of("/a"), null, null))) {
      assertThatThrownBy(() -> owner.agents().access("shop", wider))
          .hasMessageContaining("blocked");
    }
    var raw = bridge.stranger("83").client();
    var opening = "{\"agent\": \"shop\", \"choice\": {\"access\": \"public\"}}";
    var refused = raw.send(raw.post(Catalog.get("agent.access").path(owner.name()), opening));
    assertThat(refused.body().path("code").asText()).isEqualTo("PROJECT_BLOCKED");
    assertThatThrownBy(() -> owner.agents().resume("shop")).hasMessageContaining("blocked");
    assertThat(owner.agents().get("shop").getSpec())
        .extracting("access", "openPaths", "suspend")
        .containsExactly(Access.MEMBERS, List.of(), true);
  }

  private Map<String, String> annotations(String agent) {
    return owner.agents().get(agent).getMetadata().getAnnotations();
  }

  private static int deliver(GitWebhook webhook) throws IOException, InterruptedException {
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create(bridge.url() + webhook.path()))
              .header("X-Gitlab-Token", webhook.secret())
              .POST(HttpRequest.BodyPublishers.ofString(OPENED))
              .build();
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }
}
