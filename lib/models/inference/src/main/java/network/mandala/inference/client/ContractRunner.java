package network.mandala.inference.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mandala.http.Json;

/** A backend for the Runner contract. */
final class ContractRunner extends HttpRunner {
  ContractRunner(RunnerClient client, RunnerSettings settings) {
    super(client, settings);
  }

  @Override
  public List<ModelFacts> models() {
    return listedModels(client.get("/models").path("models"), "contextWindow");
  }

  @Override
  public Completion infer(CompletionRequest request) {
    return answer(client.post("/infer", request.json()));
  }

  /** Falls back to one whole response for fed-ai runners, which do not stream. */
  @Override
  public Completion stream(CompletionRequest request, Consumer<String> deltas) {
    var last = new JsonNode[] {Json.object()};
    try {
      client.events(
          "/infer/stream",
          request.json(),
          event -> {
            last[0] = event;
            var delta = event.path("delta").asText("");
            if (!delta.isEmpty()) {
              deltas.accept(delta);
            }
          });
    } catch (RunnerFailed e) {
      if (e.status() == NOT_FOUND) {
        return super.stream(request, deltas);
      }
      throw e;
    }
    if (last[0].has("error")) {
      throw RunnerFailed.ofEvent(last[0]);
    }
    if (!last[0].has("output")) {
      throw RunnerFailed.because("the runner's response is incomplete");
    }
    return answer(last[0]);
  }

  private static Completion answer(JsonNode answer) {
    if (!answer.path("output").isTextual()) {
      throw RunnerFailed.because("the runner's response has no output");
    }
    return new Completion(
        answer.path("output").asText(),
        answer.path("usage").path("inputTokens").asLong(-1),
        answer.path("usage").path("outputTokens").asLong(-1));
  }

  /** Ignores the runner's costEstimate: the provider's price list says what a call costs. */
  @Override
  public Optional<Estimate> estimate(CompletionRequest request) {
    try {
      var latency = client.postBriefly("/estimate", request.json()).path("latencyEstimateMs");
      return latency.isNumber() && latency.asDouble() >= 0
          ? Optional.of(new Estimate(Math.round(latency.asDouble())))
          : Optional.empty();
    } catch (RunnerFailed e) {
      return Optional.empty();
    }
  }

  @Override
  public boolean isHealthy() {
    return client.answers("/health");
  }
}
