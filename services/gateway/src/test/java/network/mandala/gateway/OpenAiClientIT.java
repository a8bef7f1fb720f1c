package network.mandala.gateway;

import static network.mandala.fixtures.StubServer.respond;
import static network.mandala.gateway.testing.Calls.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.bridge.testing.NodeProgram;
import network.mandala.fixtures.StubServer;
import network.mandala.gateway.testing.Calls;
import network.mandala.gateway.testing.PlayGateway;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.apikey.NewApiKey;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.JdbiProjectBlocks;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The published client of OpenAI, which knows nothing of this node but an address and a key. */
class OpenAiClientIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final String HELLO =
      "{\"model\": \"mock-model\", \"messages\": [{\"role\": \"user\", \"content\": \"hello\"}]}";

  private static NodeProgram client;
  private static PlayGateway gateway;
  private static Ledger ledger;

  private String projectId;
  private NewApiKey key;

  @BeforeAll
  static void start() throws IOException {
    Assumptions.assumeTrue(NodeProgram.isAvailable(), "there is no Node.js on this machine");
    client = NodeProgram.ofModule("gateway", "openai.mjs");
    ledger = mysql.ledger();
    // A tenth of a satoshi for a token that is read, a satoshi for one that is written.
    ledger
        .prices()
        .publish(
            Map.of(
                MeterItem.of(Meter.TOKENS_IN, "mock-model"), Millisatoshis.of(100_000),
                MeterItem.of(Meter.TOKENS_OUT, "mock-model"), Millisatoshis.of(1_000_000)),
            Instant.EPOCH,
            "prices");
    gateway = PlayGateway.start(mysql.settings(), NODE, PlayGateway.mock(Map.of()));
  }

  @AfterAll
  static void stop() {
    if (client != null) {
      client.close();
      gateway.close();
    }
  }

  @BeforeEach
  void projectWithAKey() {
    projectId = UUID.randomUUID().toString().replace("-", "");
    ledger
        .projects()
        .register(
            new LedgerProject(
                projectId, "p" + projectId, "ns", "P", Network.TEST, List.of(), Contacts.NONE));
    key = ledger.apiKeys().create(projectId, "", KeyLimits.NONE, null);
    credit(10_000);
  }

  @Test
  void listsCompletesAndEmbedsAndTheProjectPays() throws IOException {
    var chat = ask("chat", HELLO);
    var completion = ask("complete", "{\"model\": \"mock-model\", \"prompt\": \"once\"}");
    var vectors = ask("embed", "{\"model\": \"mock-model\", \"input\": [\"one\", \"two\"]}");

    assertThat(ask("models", "{}").toString())
        .isEqualTo("{\"ids\":[\"mock-model\"],\"one\":\"mock-model\"}");
    assertThat(chat.at("/choices/0/message/content").asText()).isEqualTo("mock-response:hello");
    assertThat(chat.at("/choices/0/finish_reason").asText()).isEqualTo("stop");
    assertThat(chat.at("/usage/cost_msat").asLong()).isEqualTo(16_100);
    assertThat(completion.at("/choices/0/text").asText()).isEqualTo("mock-response:once");
    assertThat(vectors.at("/data/1/embedding/0").isNumber()).as(vectors.toString()).isTrue();
    assertThat(vectors.at("/data/0/embedding")).isNotEqualTo(vectors.at("/data/1/embedding"));
    // Two answers of 16.1, and two tokens that were read.
    assertThat(balance()).isEqualTo(10_000 - 32);
    assertThat(ledger.audit(List.of()).run().findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"chatStream, 16100", "completeStream, 16100"})
  void streamsAndSaysWhatWasUsed(String op, long cost) throws IOException {
    var answer =
        ask(
            op,
            "{\"model\": \"mock-model\", \"prompt\": \"flow\", \"stream_options\":"
                + " {\"include_usage\": true}, \"messages\": [{\"role\": \"user\", \"content\":"
                + " \"flow\"}]}");

    assertThat(answer.path("text").asText()).isEqualTo("mock-response:flow");
    assertThat(answer.path("pieces").asInt()).isEqualTo(2);
    assertThat(answer.path("finish").asText()).isEqualTo("stop");
    assertThat(answer.at("/usage/cost_msat").asLong()).isEqualTo(cost);
  }

  @Test
  void raisesWhatProgramsExpect() throws IOException {
    assertRaised(ask("mk_wrong", "chat", HELLO), "AuthenticationError", 401, "invalid_api_key");
    assertRaised(
        ask("chat", HELLO.replace("mock-model", "gpt-9")), "NotFoundError", 404, "model_not_found");
    var tools =
        ask(
            "chat",
            HELLO.replaceFirst(
                "\\{",
                "{\"tools\": [{\"type\": \"function\", \"function\": {\"name\": \"now\"}}], "));
    assertRaised(tools, "BadRequestError", 400, "unsupported_parameter");
    assertThat(tools.path("param").asText()).isEqualTo("tools");
    assertRaised(
        ask("chat", HELLO.replace("hello", "word ".repeat(20_000))),
        "BadRequestError",
        400,
        "context_length_exceeded");

    ledger.apiKeys().revoke(key.key().id());
    await()
        .untilAsserted(
            () -> assertRaised(ask("chat", HELLO), "AuthenticationError", 401, "invalid_api_key"));
  }

  @Test
  void theKeyOfABlockedProjectIsRefusedUntilTheBlockIsLifted() {
    var blocks = new JdbiProjectBlocks(ledger.database());
    var secret = key.secret().reveal();

    blocks.add(projectId);
    var refused = post("/v1/chat/completions", HELLO, secret);
    blocks.remove(projectId);

    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.body()).contains("project_blocked");
    await().until(() -> post("/v1/chat/completions", HELLO, secret).statusCode() == 200);
  }

  /** A client of Anthropic's knows no other form, and sends its key in a header of its own. */
  @Test
  void messagesAreRefusedInAnthropicsForm() {
    var call =
        "{\"model\":\"mock-model\",\"max_tokens\":%d,\"messages\":[{\"role\":\"user\",\"content\":\"x\"}]}";

    var answered = post("/v1/messages", call.formatted(9), key.secret().reveal());
    ledger.journal().adjust(projectId, Satoshis.of(-9_990), "spent", "spent", "test");
    var unpaid = post("/v1/messages", call.formatted(4000), key.secret().reveal());
    var unknown = post("/v1/messages", call.formatted(9), "mk_wrong");

    assertThat(Calls.json(answered.body()).at("/content/0/text").asText())
        .isEqualTo("mock-response:x");
    assertThat(unpaid.statusCode()).isEqualTo(402);
    assertThat(Calls.json(unpaid.body()).at("/error/type").asText()).isEqualTo("billing_error");
    assertThat(unpaid.headers().firstValue("x-should-retry")).contains("false");
    assertThat(unknown.statusCode()).isEqualTo(401);
    assertThat(Calls.json(unknown.body()).at("/error/type").asText())
        .isEqualTo("authentication_error");
  }

  private static HttpResponse<String> post(String path, String body, String key) {
    return gateway.post(path, body, "x-api-key", key);
  }

  @Test
  void anEmptyBalanceOrBudgetIsNotRetried() throws IOException {
    var small = new KeyLimits(0, Satoshis.of(20));
    var budgeted = ledger.apiKeys().create(projectId, "", small, null).secret().reveal();
    var short16 = HELLO.replaceFirst("\\{", "{\"max_tokens\": 1, ");
    assertThat(ask(budgeted, "chat", short16).has("choices")).isTrue();
    var spent = ask(budgeted, "chat", HELLO);
    ledger.journal().adjust(projectId, Satoshis.of(-9_990), "gone", "gone", "test");

    for (var refused : List.of(spent, ask("chat", HELLO))) {
      assertRaised(refused, "RateLimitError", 429, "insufficient_quota");
      assertThat(refused.path("requests").asInt()).isEqualTo(1);
    }
    assertThat(spent.path("message").asText())
        .contains("the budget of this key, 20 satoshis", "a higher --budget", "output tokens");
    assertThat(ask("chat", HELLO).path("message").asText()).contains("top it up");
  }

  @Test
  void anAgentWhoseBudgetIsSpentGets402AndDoesNotTryAgain() throws IOException {
    var daily = new KeyLimits(0, Satoshis.ZERO, Satoshis.of(1));
    var ofAgent = ledger.apiKeys().createForAgent(projectId, "helper", daily);

    var spent = ask(ofAgent.secret().reveal(), "chat", HELLO);

    assertRaised(spent, "APIError", 402, "insufficient_quota");
    assertThat(spent.path("requests").asInt()).isEqualTo(1);
  }

  @Test
  void aModelThatIsNotThereIsAnsweredWithThoseThatAreAndTheirPrices() throws IOException {
    assertThat(ask("chat", HELLO.replace("mock-model", "gpt-9")).path("message").asText())
        .endsWith(
            "Available models: mock-model (100 satoshis per 1000 input tokens, 1000 per 1000 output tokens).");
  }

  @Test
  void tokensAreCountedForNothingAlsoBeyondTheContext() {
    var counted =
        post(
            "/v1/messages/count_tokens?beta=true",
            HELLO.replace("hello", "four".repeat(4100)),
            key.secret().reveal());

    assertThat(counted.body()).isEqualTo("{\"input_tokens\":4100}");
    assertThat(balance()).isEqualTo(10_000);
  }

  /** A runner that writes for as long as somebody reads. */
  @Test
  void aDisconnectChargesSentOutputAndStopsTheRunner() throws Exception {
    var stopped = new CountDownLatch(1);
    var runner = endless(stopped);
    try (runner;
        var own =
            PlayGateway.start(
                mysql.settings(),
                NODE,
                Map.of("runner.kind", "vllm", "runner.url", runner.url()))) {
      client.write(
          Map.of(
              "op", "leave",
              "url", own.url(),
              "key", key.secret().reveal(),
              "body", Calls.json(HELLO)));

      assertThat(client.read().at("/first/content").asText()).isEqualTo("on ");
      assertThat(stopped.await(1, TimeUnit.MINUTES)).isTrue();
      await().untilAsserted(() -> assertThat(balance()).isBetween(10_000L - 4096, 9_999L));
    }
    assertThat(ledger.audit(List.of()).run().findings()).isEmpty();
  }

  /** Else whoever asks for more than there is time for would read it for nothing. */
  @Test
  void whatASlowModelHasWrittenInItsTimeIsTheAnswerAndIsPaid() throws Exception {
    var stopped = new CountDownLatch(1);
    var runner = endless(stopped);
    try (runner;
        var own =
            PlayGateway.start(
                mysql.settings(),
                NODE,
                Map.of(
                    "runner.kind", "vllm", "runner.timeout", "1s", "runner.url", runner.url()))) {
      client.write(
          Map.of(
              "op", "chatStream",
              "url", own.url(),
              "key", key.secret().reveal(),
              "body", Calls.json(HELLO)));

      var answer = client.read();
      assertThat(answer.path("finish").asText()).as(answer.toString()).isEqualTo("length");
      assertThat(answer.path("text").asText()).startsWith("on on ");
      assertThat(stopped.await(1, TimeUnit.MINUTES)).isTrue();
      assertThat(balance()).isLessThan(10_000);

      long before = balance();
      var whole =
          Calls.json(
              own.post("/v1/chat/completions", HELLO, "x-api-key", key.secret().reveal()).body());
      assertThat(whole.at("/choices/0/finish_reason").asText()).isEqualTo("length");
      assertThat(whole.at("/choices/0/message/content").asText()).startsWith("on ");
      assertThat(balance()).isLessThan(before);
    }
  }

  private static StubServer endless(CountDownLatch stopped) throws IOException {
    var server = StubServer.startConcurrent();
    server.on(
        "/v1/models", exchange -> respond(exchange, 200, "{\"data\": [{\"id\": \"mock-model\"}]}"));
    server.on(
        "/v1/chat/completions",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, 0);
            var event = "data: {\"choices\": [{\"delta\": {\"content\": \"on \"}}]}\n\n";
            while (true) {
              exchange.getResponseBody().write(event.getBytes(StandardCharsets.UTF_8));
              exchange.getResponseBody().flush();
              Thread.sleep(1);
            }
          } catch (IOException e) {
            stopped.countDown();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    return server;
  }

  private static void assertRaised(JsonNode answer, String type, int status, String code) {
    assertThat(answer.path("raised").asText()).as(answer.toString()).isEqualTo(type);
    assertThat(answer.path("status").asInt()).isEqualTo(status);
    assertThat(answer.path("code").asText()).isEqualTo(code);
  }

  private JsonNode ask(String op, String body) throws IOException {
    return ask(key.secret().reveal(), op, body);
  }

  private static JsonNode ask(String key, String op, String body) throws IOException {
    client.write(Map.of("op", op, "url", gateway.url(), "key", key, "body", Calls.json(body)));
    return client.read();
  }

  private void credit(long satoshis) {
    ledger
        .journal()
        .credit(projectId, Satoshis.of(satoshis), UUID.randomUUID().toString(), "paid", "tenant");
  }

  private long balance() {
    return ledger.accounts().balance(projectId).value();
  }
}
