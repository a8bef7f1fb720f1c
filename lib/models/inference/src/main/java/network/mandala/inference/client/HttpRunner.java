package network.mandala.inference.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The OpenAI-compatible calls that all HTTP backends share. */
abstract sealed class HttpRunner implements ModelBackend
    permits ContractRunner, LlamaCppRunner, VllmRunner {
  static final int NOT_FOUND = 404;

  final RunnerClient client;
  final RunnerSettings settings;

  HttpRunner(RunnerClient client, RunnerSettings settings) {
    this.client = client;
    this.settings = settings;
  }

  @Override
  public JsonNode ask(String path, JsonNode body) {
    return client.post(path, asked(body));
  }

  @Override
  public void ask(String path, JsonNode body, Consumer<JsonNode> events) {
    client.events(path, asked(body), events);
  }

  @Override
  public OptionalLong countTokens(JsonNode chat) {
    try {
      var answer = tokenize(chat);
      long count = answer.path("count").asLong(answer.path("tokens").size());
      return count > 0 ? OptionalLong.of(count) : OptionalLong.empty();
    } catch (RunnerFailed e) {
      if (e.status() == NOT_FOUND) {
        return OptionalLong.empty();
      }
      throw e;
    }
  }

  /** The models that a runner lists, or the configured one if it lists none. */
  List<ModelFacts> listedModels(JsonNode list, String contextWindowField) {
    var models = new ArrayList<ModelFacts>();
    for (var model : list) {
      if (model.path("id").isTextual()) {
        models.add(
            new ModelFacts(
                model.path("id").asText(),
                model.path(contextWindowField).asInt(settings.contextWindow())));
      }
    }
    return models.isEmpty() ? List.of(settings.defaultModel()) : List.copyOf(models);
  }

  /** The endpoint of vLLM and the runner image. */
  JsonNode tokenize(JsonNode chat) {
    return client.post("/tokenize", chat);
  }

  /** Enables llama.cpp's prompt cache where it is allowed. */
  private JsonNode asked(JsonNode body) {
    return settings.cachesPrompts() && (body.has("messages") || body.has("prompt"))
        ? body.<ObjectNode>deepCopy().put("cache_prompt", true)
        : body;
  }
}
