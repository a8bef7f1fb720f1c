package network.mandala.inference.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import network.mandala.http.Json;

/** Returns canned output, for tests and trials. */
final class MockRunner implements ModelBackend {
  private static final int SHOWN = 32;
  private static final int CONTEXT = 4096;
  private static final int WRITES = 16;
  private static final int LATENCY_MILLIS = 10;

  @Override
  public List<ModelFacts> models() {
    return List.of(new ModelFacts("mock-model", CONTEXT));
  }

  @Override
  public Completion infer(CompletionRequest request) {
    var prompt = request.prompt();
    return new Completion(
        "mock-response:" + prompt.substring(0, Math.min(SHOWN, prompt.length())),
        Math.max(1, prompt.length() / 4),
        Math.min(request.maxTokens(), WRITES));
  }

  @Override
  public Completion stream(CompletionRequest request, Consumer<String> deltas) {
    var answer = infer(request);
    int cut = answer.output().indexOf(':') + 1;
    deltas.accept(answer.output().substring(0, cut));
    deltas.accept(answer.output().substring(cut));
    return answer;
  }

  /** Uses only the last message of a chat. */
  @Override
  public JsonNode ask(String path, JsonNode body) {
    if (path.endsWith("/embeddings")) {
      return vectors(body.path("input"));
    }
    var answer = infer(request(body));
    var json = Json.object();
    json.putArray("choices")
        .add(choice(path, "message", answer.output()).put("finish_reason", "stop"));
    json.set("usage", usage(answer));
    return json;
  }

  @Override
  public void ask(String path, JsonNode body, Consumer<JsonNode> events) {
    var answer =
        stream(
            request(body),
            delta -> {
              var event = Json.object();
              event.putArray("choices").add(choice(path, "delta", delta));
              events.accept(event);
            });
    var last = Json.object();
    last.putArray("choices").add(choice(path, "delta", "").put("finish_reason", "stop"));
    last.set("usage", usage(answer));
    events.accept(last);
  }

  @Override
  public OptionalLong countTokens(JsonNode chat) {
    return OptionalLong.of(infer(request(chat)).inputTokens());
  }

  private static CompletionRequest request(JsonNode body) {
    var messages = body.path("messages");
    var prompt =
        body.path("prompt").asText(messages.path(messages.size() - 1).path("content").asText());
    return new CompletionRequest(
        "mock",
        body.path("model").asText(),
        prompt,
        body.path("max_tokens").asInt(WRITES),
        null,
        null);
  }

  private static ObjectNode choice(String path, String member, String text) {
    var choice = Json.object();
    if (path.endsWith("/chat/completions")) {
      choice.putObject(member).put("content", text);
    } else {
      choice.put("text", text);
    }
    return choice;
  }

  private static ObjectNode usage(Completion answer) {
    return Json.object()
        .put("prompt_tokens", answer.inputTokens())
        .put("completion_tokens", answer.outputTokens());
  }

  /** A two-dimensional vector derived from each text. */
  private static JsonNode vectors(JsonNode texts) {
    var json = Json.object();
    var data = json.putArray("data");
    long read = 0;
    for (var text : texts) {
      var vector = data.addObject().putArray("embedding");
      vector
          .add(1.0 / Math.max(1, text.asText().length()))
          .add(1.0 / (1 + Math.abs((long) text.asText().hashCode())));
      read += Math.max(1, text.asText().length() / 4);
    }
    json.putObject("usage").put("prompt_tokens", read);
    return json;
  }

  @Override
  public Optional<Estimate> estimate(CompletionRequest request) {
    return Optional.of(new Estimate(LATENCY_MILLIS));
  }

  @Override
  public boolean isHealthy() {
    return true;
  }
}
