package network.mandala.gateway.request;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import network.mandala.inference.client.CompletionRequest;

/** A question for the price and duration of a call. */
public record QuoteRequest(
    String requestId, String modelId, int maxTokens, int inputTokens, int outputTokens) {
  /** Parses a payload, or throws {@link Refused} with every invalid field. */
  public static QuoteRequest parse(String payload) {
    var json = InferenceRequest.tree(payload);
    var problems = new ArrayList<String>();
    InferenceRequest.name(json, "requestId", problems);
    InferenceRequest.name(json, "modelId", problems);
    var request =
        new QuoteRequest(
            json.path("requestId").asText(),
            json.path("modelId").asText(),
            count(json, "maxTokens", 1, problems),
            count(json, "inputTokensEstimate", 0, problems),
            count(json, "outputTokensEstimate", 0, problems));
    if (!problems.isEmpty()) {
      throw new Refused(400, "invalid-envelope", problems);
    }
    return request;
  }

  private static int count(JsonNode json, String field, int least, List<String> problems) {
    var value = json.path(field);
    if (!value.canConvertToExactIntegral() || !value.canConvertToInt() || value.asInt() < least) {
      problems.add("payload.%s: must be an integer of at least %d".formatted(field, least));
    }
    return value.asInt();
  }

  /** The call as a runner is asked about it. A quote has no prompt. */
  public CompletionRequest completion() {
    return new CompletionRequest(
        requestId, modelId, "", Math.clamp(outputTokens, 1, maxTokens), null, null);
  }
}
