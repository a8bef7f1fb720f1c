package network.mandala.gateway.request;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.mandala.http.Json;
import network.mandala.inference.TokenCounts;
import network.mandala.inference.client.CompletionRequest;

/**
 * The payload of a signed call. Unknown fields are allowed; unset sampling parameters are null.
 *
 * @param receipts payment envelopes as JSON, possibly for other payees
 * @param offloaded whether a peer forwarded it, so that it must not be forwarded again
 */
public record InferenceRequest(
    String requestId,
    String modelId,
    String prompt,
    int maxTokens,
    Double temperature,
    Double topP,
    List<String> receipts,
    boolean offloaded) {
  /** The metadata key that names the forwarding peer. */
  public static final String OFFLOADED_BY = "offloadedBy";

  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_RECEIPTS = 100;

  private static final Set<String> JOB_TYPES =
      Set.of("EMBEDDING", "RERANK", "CLASSIFY", "MODERATE", "TOOL_CALL", "SUMMARISE", "GEN_CHUNK");

  /** Parses a payload, or throws {@link Refused} with every invalid field. */
  public static InferenceRequest parse(String payload) {
    var json = tree(payload);
    var problems = new ArrayList<String>();
    name(json, "requestId", problems);
    name(json, "modelId", problems);
    require(json.path("prompt").isTextual(), "payload.prompt: must be a string", problems);
    var maxTokens = json.path("maxTokens");
    require(
        maxTokens.isNumber()
            && maxTokens.asDouble() == Math.rint(maxTokens.asDouble())
            && maxTokens.asDouble() >= 1
            && maxTokens.asDouble() <= Integer.MAX_VALUE,
        "payload.maxTokens: must be an integer of at least 1",
        problems);
    number(json, "temperature", problems);
    number(json, "topP", problems);
    var jobType = json.path("jobType");
    require(
        jobType.isMissingNode() || JOB_TYPES.contains(jobType.asText()),
        "payload.jobType: must be one of " + JOB_TYPES.stream().sorted().toList(),
        problems);
    metadata(json.path("metadata"), problems);
    var receipts = json.path("paymentReceipts");
    require(
        receipts.isMissingNode() || (receipts.isArray() && receipts.size() <= MAX_RECEIPTS),
        "payload.paymentReceipts: must be an array of at most " + MAX_RECEIPTS,
        problems);
    if (!problems.isEmpty()) {
      throw new Refused(400, "invalid-envelope", problems);
    }
    var envelopes = new ArrayList<String>();
    receipts.forEach(receipt -> envelopes.add(receipt.toString()));
    return new InferenceRequest(
        json.path("requestId").asText(),
        json.path("modelId").asText(),
        json.path("prompt").asText(),
        (int) maxTokens.asDouble(),
        optional(json.path("temperature")),
        optional(json.path("topP")),
        List.copyOf(envelopes),
        json.path("metadata").has(OFFLOADED_BY));
  }

  static JsonNode tree(String payload) {
    try {
      return Json.PLAIN.readTree(payload);
    } catch (JsonProcessingException e) {
      throw new Refused(400, "invalid-envelope", List.of("payload: must be an object"));
    }
  }

  static void name(JsonNode json, String field, List<String> problems) {
    var value = json.path(field);
    require(
        value.isTextual()
            && !value.asText().isEmpty()
            && value.asText().length() <= MAX_NAME_LENGTH,
        "payload.%s: must be a string of 1 to %d characters".formatted(field, MAX_NAME_LENGTH),
        problems);
  }

  private static void number(JsonNode json, String field, List<String> problems) {
    var value = json.path(field);
    require(
        value.isMissingNode() || (value.isNumber() && Double.isFinite(value.asDouble())),
        "payload.%s: must be a number".formatted(field),
        problems);
  }

  private static void metadata(JsonNode metadata, List<String> problems) {
    boolean texts = metadata.isMissingNode() || metadata.isObject();
    for (var value : metadata) {
      texts &= value.isTextual();
    }
    require(texts, "payload.metadata: must be a map of strings", problems);
  }

  private static Double optional(JsonNode number) {
    return number.isMissingNode() ? null : (Double) number.asDouble();
  }

  private static void require(boolean holds, String otherwise, List<String> problems) {
    if (!holds) {
      problems.add(otherwise);
    }
  }

  public int promptBytes() {
    return prompt.getBytes(StandardCharsets.UTF_8).length;
  }

  public int estimatedInputTokens() {
    return TokenCounts.estimate(prompt);
  }

  public CompletionRequest completion() {
    return new CompletionRequest(requestId, modelId, prompt, maxTokens, temperature, topP);
  }
}
