package network.mandala.gateway;

import static network.mandala.gateway.testing.Calls.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.bridge.testing.NodeProgram;
import network.mandala.gateway.testing.PlayGateway;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.ledger.testing.ServiceImage;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Agents on the published clients of OpenAI and Anthropic have a model run their tools. */
class AgentClientsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final long CREDIT = 100_000;

  private Ledger ledger;
  private String projectId;
  private String key;

  @BeforeEach
  void projectWithAKey() {
    ledger = mysql.ledger();
    projectId = UUID.randomUUID().toString().replace("-", "");
    ledger
        .projects()
        .register(
            new LedgerProject(
                projectId, "p" + projectId, "ns", "P", Network.TEST, List.of(), Contacts.NONE));
    key = ledger.apiKeys().create(projectId, "", KeyLimits.NONE, null).secret().reveal();
    ledger
        .journal()
        .credit(projectId, Satoshis.of(CREDIT), UUID.randomUUID().toString(), "paid", "tenant");
  }

  @Test
  void everyClientRunsTheToolAndGetsTheAnswerAndTheProjectPays() throws IOException {
    ledger
        .prices()
        .publish(
            Map.of(MeterItem.of(Meter.TOKENS_OUT, "clever"), Millisatoshis.of(1_000_000)),
            Instant.EPOCH,
            "prices");
    try (var runner = new ToolRunner()) {
      var clients = ask(runner.url(), "clever");

      assertThat(clients).hasSize(8).allSatisfy(AgentClientsIT::ranTheTool);
      assertThat(clients)
          .allSatisfy(
              client -> assertThat(client.path("answer").asText()).isEqualTo("rain, 12 degrees"));
    }
    // Each of eight asked twice, for 20 tokens.
    assertThat(ledger.accounts().balance(projectId).value()).isEqualTo(CREDIT - 8 * 2 * 20);
    assertThat(ledger.audit(List.of()).run().findings()).isEmpty();
  }

  /** The same with llama.cpp and a model, where {@code clients/model.sh granite} has made one. */
  @Test
  void aSmallModelCallsTheToolForEveryClient() throws IOException {
    var model = ServiceImage.cache().resolve("models/granite-4.0-350m-Q8_0.gguf");
    Assumptions.assumeTrue(
        Files.exists(model), "src/test/clients/model.sh granite makes the model for this test");
    try (var llama = LlamaServer.start(model)) {
      assertThat(ask(llama.url(), "granite"))
          .hasSize(8)
          .allSatisfy(AgentClientsIT::ranTheTool)
          .allSatisfy(client -> assertThat(client.path("answer").asText()).contains("12 degrees"));
    }
  }

  @Test
  void theVercelSdkIsToldItsOneSettingAndThenConversesThroughAnOpenAiUpstream() throws IOException {
    try (var runner = new ToolRunner();
        var gateway =
            PlayGateway.start(
                mysql.settings(),
                NODE,
                Map.of(
                    "runner.kind",
                    "openai",
                    "runner.url",
                    runner.url() + "/v1",
                    "runner.model",
                    "upstream"));
        var client =
            NodeProgram.ofModule("gateway", "vercel.mjs", gateway.url(), key, "upstream")) {
      assertThat(client.read().asText()).contains("providerOptions: {openai: {store: false}}");
      assertThat(client.read().asText()).isEqualTo("rain in Paris");
      assertThat(runner.fields)
          .contains("max_completion_tokens")
          .doesNotContain("max_tokens", "cache_salt");
    }
  }

  private List<JsonNode> ask(String runner, String model) throws IOException {
    var settings =
        Map.of(
            "runner.kind", "llama_cpp",
            "runner.url", runner,
            "runner.model", model,
            "runner.contextWindow", "4096",
            "runner.timeout", "10m");
    try (var gateway = PlayGateway.start(mysql.settings(), NODE, settings)) {
      return AgentClients.run(gateway.url(), key, model);
    }
  }

  private static void ranTheTool(JsonNode client) {
    assertThat(client.path("called").toString())
        .as(client.toString())
        .isEqualTo("[{\"city\":\"Paris\"}]");
  }
}
