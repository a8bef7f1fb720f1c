package network.mandala.benchmarks.inference;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.bridge.testing.NodeProgram;
import network.mandala.gateway.LlamaServer;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.runner.PlayRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The published client of OpenAI holds each chat with the gateway and with a llama-server of its
 * own, turn by turn. Prints; asserts nothing. {@code dev/benchmarks/chat.sh} runs it.
 */
class ChatBenchmark {
  private static final String MODEL = "chat";
  private static final int TOKENS_OF_A_TURN = Integer.getInteger("chat.tokens", 150);
  private static final int WARM_UP_CALLS = 5;

  /** The first chat shares the cores with Java's compilers, and the last one hardly does. */
  private static final int CHATS = Integer.getInteger("chat.chats", 3);

  private static final List<String> QUESTIONS =
      List.of(
          "Tell me about the capital of France.",
          "What can I see there in three days?",
          "Describe the food that I should try.",
          "How do I get around the city?",
          "Tell me about its history.",
          "Which day trips are worth it?",
          "What should I pack for spring?",
          "Sum up your advice.");

  @TempDir Path folder;

  @Test
  void eightTurns() throws IOException {
    var model = MeasuredModel.givenOrTiny(folder);
    try (var mysql = MySqlServer.durable();
        var llama = LlamaServer.start(model);
        var runner =
            PlayRunner.start(
                Map.of(
                    "RUNNER_BACKEND",
                    "llama_cpp",
                    "RUNNER_MODEL_ID",
                    MODEL,
                    "RUNNER_MODEL_FILE",
                    model.toString(),
                    "RUNNER_CONTEXT_WINDOW",
                    "4096"));
        var gateway =
            GatewayProgram.start(
                folder, mysql.settings(), 4, Map.of("kind", "http", "url", runner.url()));
        var client = NodeProgram.ofModule("gateway", "openai.mjs")) {
      var key = key(mysql.ledger());
      for (int i = 0; i < WARM_UP_CALLS; i++) {
        new Chat(client, llama.url(), key).say("Hello.", 2);
        new Chat(client, gateway.url(), key).say("Hello.", 2);
      }
      for (int chat = 1; chat <= CHATS; chat++) {
        System.out.println("Chat " + chat + " since the start");
        compareTurns(new Chat(client, llama.url(), key), new Chat(client, gateway.url(), key));
      }
      System.out.println(
          "a prompt that is too long: "
              + new Chat(client, gateway.url(), key).say("1 2 3 4 5 6 7 8 9 ".repeat(300), 1));
    }
  }

  private static void compareTurns(Chat direct, Chat through) throws IOException {
    for (var question : QUESTIONS) {
      System.out.println(question);
      print("llama-server", direct.say(question, TOKENS_OF_A_TURN));
      print("gateway", through.say(question, TOKENS_OF_A_TURN));
    }
    compare("first words", direct.sum("firstMillis"), through.sum("firstMillis"));
    compare("whole answers", direct.sum("millis"), through.sum("millis"));
  }

  private static String key(Ledger ledger) {
    var id = "c".repeat(32);
    ledger
        .projects()
        .register(
            new LedgerProject(id, "chat", "ns", "Chat", Network.TEST, List.of(), Contacts.NONE));
    ledger.journal().credit(id, Satoshis.of(1_000_000), "credit", "paid", "tenant");
    var price = Millisatoshis.of(100_000);
    ledger
        .prices()
        .publish(
            Map.of(
                MeterItem.of(Meter.TOKENS_IN, MODEL),
                price,
                MeterItem.of(Meter.TOKENS_OUT, MODEL),
                price),
            Instant.EPOCH,
            "prices");
    return ledger.apiKeys().create(id, "", KeyLimits.NONE, null).secret().reveal();
  }

  private static void print(String way, JsonNode turn) {
    if (turn.has("raised")) {
      throw new IllegalStateException(way + " did not answer: " + turn);
    }
    System.out.printf(
        Locale.ROOT,
        "  %-12s first word %6d ms, all %6d ms  %.60s%n",
        way,
        turn.path("firstMillis").asLong(),
        turn.path("millis").asLong(),
        turn.path("text"));
  }

  private static void compare(String what, double directMillis, double throughMillis) {
    System.out.printf(
        Locale.ROOT,
        "%s: llama-server %.0f ms, gateway %.0f ms: %.2f times%n",
        what,
        directMillis,
        throughMillis,
        throughMillis / directMillis);
  }

  private record Chat(
      NodeProgram client,
      String url,
      String key,
      List<Map<String, String>> messages,
      List<JsonNode> turns) {
    Chat(NodeProgram client, String url, String key) {
      this(client, url, key, new ArrayList<>(), new ArrayList<>());
    }

    JsonNode say(String text, int mostTokens) throws IOException {
      messages.add(Map.of("role", "user", "content", text));
      var body =
          Map.of("model", MODEL, "messages", messages, "max_tokens", mostTokens, "temperature", 0);
      client.write(Map.of("op", "timedChat", "url", url, "key", key, "body", body));
      turns.add(client.read());
      messages.add(Map.of("role", "assistant", "content", turns.getLast().path("text").asText()));
      return turns.getLast();
    }

    double sum(String figure) {
      return turns.stream().mapToDouble(turn -> turn.path(figure).asDouble()).sum();
    }
  }
}
