package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.notice.Incident;
import network.mandala.ledger.notice.JdbiIncidents;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tools at /mcp. Requests alternate between two replicas, and no operator runs. */
class McpIT {
  private static final String BOT = "{'agent': 'bot'}";
  private static final String PING = "{'jsonrpc': '2.0', 'id': 1, 'method': 'ping'}";
  private static final String FOR_MEMBERS =
      "{'agent': 'bot', 'source': {'image': 'registry.test/web:1'}, 'variables': {'MODEL': 'hunter2'}, 'options': {'models': true, 'access': {'access': 'members'}}}";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();
  private static List<RunningBridge> replicas;
  private static HttpClient http;

  private int requests;
  private String path = "/mcp";
  private ApiTenant tenant;
  private JsonNode token;

  @BeforeAll
  static void start() {
    replicas = List.of(RunningBridge.start(api, mysql), RunningBridge.start(api, mysql));
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  @AfterAll
  static void stop() {
    http.shutdownNow();
    replicas.forEach(RunningBridge::close);
  }

  @BeforeEach
  void createProject() {
    tenant = ApiTenant.create(replicas.getFirst(), api, mysql.ledger(), "7c", 1000);
    use("deployer");
  }

  @Test
  void aRoleHasOnlyItsToolsAndNobodyHasAFolder() {
    assertThat(tools()).contains("deploy_apply").doesNotContain("domain_remove", "data_restore");
    assertThat(refused("domain_remove", "{'host': 'a.example.com'}")).contains("role admin");
    assertThat(refused("agent_set", "{'agent': 'bot', 'deleteData': true}")).contains("role admin");
    use("viewer");
    assertThat(tools())
        .contains("log_read", "billing_costs", "agent_wait")
        .doesNotContain("deploy_apply");
    assertThat(refused("agent_restart", BOT)).contains("needs the role");
    assertThat(result(call("billing_balance", "{}")).at("/result/balanceSatoshis").asLong())
        .isEqualTo(1000);
    use("admin");
    assertThat(tools())
        .contains("agent_delete", "data_restore")
        .doesNotContain("deploy", "key_create", "variable_values");
    assertThat(json(call("deploy", "{'folder': '.'}").join().body()).has("error")).isTrue();
    assertThat(
            refused(
                "deploy_apply", "{'agent': 'a', 'source': {'git': {'url': 'file:///repository'}}}"))
        .contains("https://");
    assertThat(refused("deploy_apply", "{'agent': 'a', 'source': {'template': '../chat'}}"))
        .contains("no template");
  }

  @Test
  void aViewerListsTheNoticesOfTheirProjectOnly() {
    var other = ApiTenant.create(replicas.getFirst(), api, mysql.ledger(), "7d", 1000);
    var crash =
        new Incident(0, "bot", "Crash", "OutOfMemory", Instant.EPOCH, null, null, 0, Instant.EPOCH);
    mysql.ledger().database().inTransaction(tx -> JdbiIncidents.store(tx, tenant.project(), crash));
    use("viewer");

    var notices = result(call("project_notices", "{}")).get("result");

    assertThat(notices.findValuesAsText("message"))
        .containsExactly("Agent bot has crashed. The container exceeded its memory limit.");
    assertThat(notices.get(0).has("resolvedAt")).isFalse();
    assertThat(other.call("project.notices", "{}")).isEmpty();
    assertThat(refused("project_notices", "{'limit': 1001}")).contains("from 1 to 1000");
  }

  @Test
  void aSlowDeploymentAnswersWithItsStateAndTheOtherReplicaTakesUpTheWait() {
    var early =
        result(
            call(
                "deploy_apply",
                "{'agent': 'bot', 'source': {'git': {'url': 'https://git.test/a/b'}}, 'variables': {'A': 'hunter2'}}"));
    var later = call("agent_wait", BOT);
    report("True", "Running");

    assertThat(early.path("state").asText()).isEqualTo("underway");
    assertThat(early.path("next").asText()).contains("agent_wait");
    assertThat(result(later).path("state").asText()).isEqualTo("done");
    assertThat(tenant.call("project.changes", "{}").get(0).toString())
        .contains("deploy.apply", "token:" + token.get("id"));
    report("False", "BuildFailed");
    assertThat(refused("agent_wait", BOT)).contains("BuildFailed");
  }

  @Test
  void theCoreToolsetShowsAProblemInShortAndMendsItByItsRemedy() {
    tenant.call("deploy.apply", FOR_MEMBERS);
    report("False", "OutOfMemory");
    var whole = result(call("agent_list", "{}"));
    path = "/mcp/core";

    var listed = result(call("agent_list", "{}"));
    var remedy = listed.at("/result/0/problems/0/remedy");
    var mending = call(remedy.get("tool").asText(), remedy.get("arguments").toString());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> result(call("agent_get", BOT)).at("/result/memoryLimit").asText().equals("1Gi"));
    report("True", "Running");

    assertThat(whole.at("/result/0/metadata/name").asText()).isEqualTo("bot");
    assertThat(listed.toString()).contains("OutOfMemory").doesNotContain("metadata", "conditions");
    assertThat(result(mending).at("/result/ready").asBoolean()).isTrue();
    assertThat(result(call("agent_settings", BOT)).at("/result/resources.memoryLimit").asText())
        .isEqualTo("1Gi");
    assertThat(result(call("billing_costs", "{}")).get("result").fieldNames())
        .toIterable()
        .contains("totalSatoshis", "satoshisByDay")
        .doesNotContain("days");
    assertThat(
            result(call("template_list", "{'search': 'chat'}"))
                .at("/result/templates/chat")
                .asText())
        .isNotEmpty();
    assertThat(tools()).hasSize(21).doesNotContain("deploy", "spore_list");
    assertThat(refused("deploy_apply", FOR_MEMBERS.replace("members", "public")))
        .contains("cannot open");
  }

  @Test
  void aTemplatesAdviceComesWithItsPlanAndItsDeployment() {
    path = "/mcp/core";
    var chroma = "{'agent': 'bot', 'source': {'template': 'chroma'}}";

    assertThat(result(call("deploy_plan", chroma)).at("/result/next").asText())
        .contains("do not make it public");
    var deploying = call("deploy_apply", chroma);
    await().atMost(Duration.ofMinutes(1)).until(() -> !tenant.call("agent.list", "{}").isEmpty());
    // The deployment of a template writes the agent twice.
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreException(KubernetesClientException.class)
        .until(
            () -> {
              report("True", "Running");
              return deploying.isDone();
            });
    assertThat(deploying.join().body()).contains("do not make it public");
  }

  @Test
  void aQueryAlsoChoosesTheCoreToolset() {
    path = "/mcp?toolset=core";

    assertThat(tools()).contains("agent_list").doesNotContain("spore_list");
  }

  @Test
  void aDeploymentOpensNoAgent() {
    tenant.call("deploy.apply", FOR_MEMBERS);
    report("True", "Running");

    assertThat(refused("deploy_apply", FOR_MEMBERS.replace("members", "public")))
        .contains("cannot open");
    assertThat(
            refused(
                "deploy_apply", FOR_MEMBERS.replace("'members'", "'members', 'openPaths': ['/a']")))
        .contains("cannot open");
    assertThat(
            refused(
                "deploy_apply",
                "{'agent': 'bot', 'source': {'git': {'url': 'https://git.test/a/b'}}}"))
        .contains("could open");
    assertThat(result(call("deploy_plan", FOR_MEMBERS)).at("/result/agents")).hasSize(1);
    assertThat(result(call("deploy_apply", FOR_MEMBERS)).at("/result/metadata/generation").asInt())
        .isOne();
  }

  @Test
  void openWaitsAreLimitedAndEndWithTheirToken() {
    tenant.call("deploy.apply", FOR_MEMBERS);
    var waits = new ArrayList<CompletableFuture<HttpResponse<String>>>();
    await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> {
              waits.add(call("agent_wait", BOT));
              return waits.stream()
                  .anyMatch(
                      wait -> wait.isDone() && wait.join().body().contains("32 open requests"));
            });

    tenant.call("token.revoke", "{'id': %s}".formatted(token.get("id")));

    assertThat(waits)
        .extracting(wait -> wait.join().body())
        .anyMatch(body -> body.contains("isError") && body.contains("revoked"));
    assertThat(send("POST", PING).join().statusCode()).isEqualTo(401);
    use("viewer");
    assertThat(send("POST", PING).join().statusCode()).isEqualTo(200);
  }

  @Test
  void whatIsNoRequestGetsTheStatusOfTheProtocol() {
    assertThat(send("GET", "").join().statusCode()).isEqualTo(405);
    assertThat(
            send("POST", "{'jsonrpc': '2.0', 'method': 'notifications/initialized'}")
                .join()
                .statusCode())
        .isEqualTo(202);
    for (var body :
        List.of("", "{", "[" + PING + "]", PING.replace("1", "null"), PING.replace("2.0", "1.0"))) {
      assertThat(send("POST", body).join().statusCode()).as(body).isEqualTo(400);
    }
    for (var params :
        List.of("null", "7", "{}", "{'name': 'agent_get', 'arguments': ['hunter2']}")) {
      assertThat(request("tools/call", params).join().body())
          .as(params)
          .contains("-32602")
          .doesNotContain("hunter2");
      assertThat(request("initialize", params).join().statusCode()).as(params).isEqualTo(200);
    }
    assertThat(refused("agent_list", "{'project': 'other'}")).contains("no member project");
  }

  private void report(String ready, String reason) {
    var agent =
        api.client().resources(Agent.class).inNamespace(tenant.namespace()).withName("bot").get();
    agent.setStatus(
        Serialization.unmarshal(
            """
        observedGeneration: %d
        releases: [{id: r1, image: i}]
        conditions: [{type: Ready, status: '%s', reason: %s, message: so, lastTransitionTime: '2026-01-01T00:00:00Z'}]
        """
                .formatted(agent.getMetadata().getGeneration(), ready, reason),
            AgentStatus.class));
    api.client().resource(agent).updateStatus();
  }

  private void use(String role) {
    token = tenant.call("token.create", "{'role': '%s', 'lifetimeSeconds': 3600}".formatted(role));
  }

  private List<String> tools() {
    return json(request("tools/list", "{}").join().body())
        .at("/result/tools")
        .valueStream()
        .map(tool -> tool.get("name").asText())
        .toList();
  }

  private String refused(String tool, String arguments) {
    var body = call(tool, arguments).join().body();
    assertThat(body).contains("\"isError\":true");
    return body;
  }

  private static JsonNode result(CompletableFuture<HttpResponse<String>> call) {
    var body = call.join().body();
    assertThat(body).contains("\"isError\":false").doesNotContain("hunter2");
    return json(json(body).at("/result/content/0/text").asText());
  }

  private CompletableFuture<HttpResponse<String>> call(String tool, String arguments) {
    return request("tools/call", "{'name': '%s', 'arguments': %s}".formatted(tool, arguments));
  }

  private CompletableFuture<HttpResponse<String>> request(String method, String params) {
    return send(
        "POST",
        "{'jsonrpc': '2.0', 'id': 1, 'method': '%s', 'params': %s}".formatted(method, params));
  }

  private CompletableFuture<HttpResponse<String>> send(String method, String body) {
    var request =
        HttpRequest.newBuilder(URI.create(replicas.get(requests++ % 2).url() + path))
            .timeout(Duration.ofMinutes(3))
            .header("authorization", "Bearer " + token.get("token").asText())
            .header("content-type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static JsonNode json(String text) {
    return Serialization.unmarshal(text, JsonNode.class);
  }
}
