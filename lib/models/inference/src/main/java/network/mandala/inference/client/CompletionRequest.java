package network.mandala.inference.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.http.Json;

/**
 * A prompt for a Runner, without caller or payer. Null sampling parameters use the Runner's
 * defaults.
 */
public record CompletionRequest(
    String requestId,
    String modelId,
    String prompt,
    int maxTokens,
    Double temperature,
    Double topP,
    Integer topK,
    Long seed,
    List<String> stop) {
  /** With the parameters that every protocol supports. */
  public CompletionRequest(
      String requestId,
      String modelId,
      String prompt,
      int maxTokens,
      Double temperature,
      Double topP) {
    this(requestId, modelId, prompt, maxTokens, temperature, topP, null, null, List.of());
  }

  /** The request body of the Runner contract. */
  public ObjectNode json() {
    var json =
        Json.object()
            .put("requestId", requestId)
            .put("modelId", modelId)
            .put("prompt", prompt)
            .put("maxTokens", maxTokens)
            .put("temperature", temperature)
            .put("topP", topP)
            .put("topK", topK)
            .put("seed", seed)
            .removeNulls();
    if (!stop.isEmpty()) {
      stop.forEach(json.putArray("stop")::add);
    }
    return json;
  }

  /** Keeps the prompt out of logs. */
  @Override
  public String toString() {
    return "CompletionRequest[" + modelId + ", maxTokens=" + maxTokens + "]";
  }
}
