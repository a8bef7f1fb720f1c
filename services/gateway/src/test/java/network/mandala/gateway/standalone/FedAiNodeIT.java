package network.mandala.gateway.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.gateway.testing.Calls;
import network.mandala.gateway.testing.StandaloneNode;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** fedai-node as a process, without a database. */
class FedAiNodeIT {
  @TempDir Path folder;

  @Test
  void signsTheMockRunnersAnswerAndKeepsThePromptOutOfItsFiles() throws IOException {
    try (var node = new StandaloneNode(folder, Map.of()).start()) {
      var answer = Calls.json(node.post("/infer", Calls.signed(Calls.ask("a secret"))).body());

      assertThat(answer.at("/response/payload/output").asText())
          .isEqualTo("mock-response:a secret");
      assertThat(
              Envelope.parse(answer.path("response").toString()).isSignedBy(Calls.NODE.publicKey()))
          .isTrue();
      assertThat(node.outcome(Calls.signed(Calls.ask("x"), Calls.CLIENT)))
          .isEqualTo("401 router-not-allowed");
      assertThat(node.get("/v1/models").statusCode()).isEqualTo(404);
      assertThat(node.output()).doesNotContain("a secret", Calls.NODE.export().strip());
      try (var days = Files.list(folder.resolve("state/usage"))) {
        assertThat(days.findFirst().orElseThrow())
            .content()
            .contains("\"outputTokens\":16")
            .doesNotContain("a secret");
      }
    }
  }

  @Test
  void aKillLetsNoRequestOrPaymentBeUsedTwice() throws IOException {
    var ask = Calls.ask("x");
    var receipt = Calls.receipt(ask, 1);
    var request = Calls.signed(Calls.paid(ask, receipt, Calls.CLIENT));
    var variables =
        Map.of(
            "NODE_REQUIRE_PAYMENT",
            "true",
            "MANDALA_CONFIG",
            config("payment: {acceptUnverified: true}"));
    try (var node = new StandaloneNode(folder, variables).start()) {
      assertThat(node.outcome(request)).isEqualTo("200");

      node.kill();
      node.start();

      assertThat(node.outcome(request)).isEqualTo("400 nonce-reused");
      assertThat(node.outcome(Calls.signed(Calls.paid(ask, receipt, Calls.CLIENT))))
          .isEqualTo("400 payment-receipt-reused");
      try (var second = new StandaloneNode(folder, variables)) {
        assertThat(second.exitCode()).isEqualTo(2);
        assertThat(second.output()).contains("NODE_STATE_DIR", "another fedai-node uses it");
      }
    }
  }

  @Test
  void namesEveryWrongVariableOfAFileThatWasSavedOnWindows() throws IOException {
    var file =
        Files.writeString(
            folder.resolve(".env"), "\uFEFFNODE_RUNNER=\"gpt\"\r\nNODE_MAX_TOKENS='many'\r\n");
    try (var node = new StandaloneNode(folder, Map.of())) {
      assertThat(node.exitCode("--env-file", file.toString())).isEqualTo(2);
      assertThat(node.output().lines())
          .containsExactly(
              "fedai-node: NODE_RUNNER: must be mock, http, llama_cpp, vllm or openai",
              "fedai-node: NODE_MAX_TOKENS: must be an integer from 1 to 1000000000");
    }
  }

  @Test
  void registersAndDiscoversRelaysWithoutPublishing() throws IOException {
    try (var neighbors = new Neighbors();
        var node =
            new StandaloneNode(
                    folder,
                    Map.of(
                        "ROUTER_ENDPOINT",
                        neighbors.url(),
                        "NODE_RELAY_BOOTSTRAP",
                        "wss://c.invalid",
                        "NODE_RELAY_AGGREGATORS",
                        neighbors.url() + "/relays.json",
                        "NODE_RELAY_TRUST",
                        "wss://c.invalid=7",
                        "NODE_RELAY_MIN_SCORE",
                        "3",
                        "MANDALA_CONFIG",
                        config("relays: {privateAddresses: [127.0.0.0/8]}")))
                .start()) {
      await()
          .atMost(StandaloneNode.PATIENCE)
          .until(() -> node.output().contains("Discovered") && !neighbors.heartbeats.isEmpty());

      assertThat(node.output()).contains("the best are [wss://c.invalid/, wss://a.invalid/]");
      assertThat(
              Calls.json(node.get("/manifest").body())
                  .at("/relay_discovery/relays")
                  .findValuesAsText("url"))
          .containsExactly("wss://c.invalid/", "wss://a.invalid/");
      assertThat(node.get("/metrics").body()).doesNotContain("node_relay_events");
      assertThat(neighbors.heartbeats.getFirst().at("/payload/endpoint").asText())
          .isEqualTo(node.url().replace("127.0.0.1", "localhost"));
    }
  }

  @Test
  void aQuoteHasTheRunnersEstimateOrElseTheMeasuredOneAndAPriceThatIsAccepted() throws IOException {
    var asked =
        Json.object()
            .put("requestId", "q")
            .put("modelId", "mock-model")
            .put("maxTokens", 16)
            .put("inputTokensEstimate", 2)
            .put("outputTokensEstimate", 8);
    try (var runner = new Neighbors();
        var node =
            new StandaloneNode(
                    folder,
                    runner.asRunner(
                        "NODE_REQUIRE_PAYMENT",
                        "true",
                        "NODE_PRICE_INPUT_SATS",
                        "0.5",
                        "NODE_PRICE_OUTPUT_SATS",
                        "2",
                        "MANDALA_CONFIG",
                        config("payment: {acceptUnverified: true}")))
                .start()) {
      var quote = Calls.json(node.post("/quote", Calls.signed(asked)).body()).path("quote");
      runner.givesEstimates = false;
      var unknown = Calls.json(node.post("/quote", Calls.signed(asked)).body());
      var ask = Calls.ask("12345678");
      var tooLittle =
          node.outcome(Calls.signed(Calls.paid(ask, Calls.receipt(ask, 32), Calls.CLIENT)));
      var paid =
          node.post("/infer", Calls.signed(Calls.paid(ask, Calls.receipt(ask, 33), Calls.CLIENT)));
      var measured = Calls.json(node.post("/quote", Calls.signed(asked)).body());

      assertThat(Envelope.parse(quote.toString()).isSignedBy(Calls.NODE.publicKey())).isTrue();
      assertThat(quote.at("/payload/latencyEstimateMs").asLong()).isEqualTo(1234);
      assertThat(quote.at("/payload/price/total").asLong()).isEqualTo(33);
      assertThat(runner.estimates.getFirst().path("maxTokens").asInt()).isEqualTo(8);
      assertThat(unknown.at("/quote/payload/latencyEstimateMs").asLong()).isEqualTo(50);
      assertThat(tooLittle).isEqualTo("400 payment-amount-invalid");
      assertThat(paid.statusCode()).isEqualTo(200);
      assertThat(measured.at("/quote/payload/latencyEstimateMs").asLong())
          .isBetween(0L, Calls.json(paid.body()).at("/metering/payload/wallTimeMs").asLong());
      assertThat(node.post("/quote", Calls.signed(asked, Calls.CLIENT)).statusCode())
          .isEqualTo(401);
      assertThat(node.post("/quote", Calls.signed(asked.put("maxTokens", 0.5))).body())
          .contains("payload.maxTokens: must be an integer");
    }
  }

  private String config(String yaml) throws IOException {
    return Files.writeString(folder.resolve("gateway.yaml"), yaml).toString();
  }
}
