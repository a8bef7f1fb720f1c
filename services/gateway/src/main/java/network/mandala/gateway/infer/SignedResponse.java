package network.mandala.gateway.infer;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import network.mandala.gateway.metering.Usage;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.inference.client.Completion;

/** Builds the signed response and its metering record. */
final class SignedResponse {

  private SignedResponse() {}

  /** {@code {"response": ..., "metering": ...}}, two envelopes. */
  static String json(
      NodeIdentity node,
      InferenceRequest request,
      Completion answer,
      Usage usage,
      long millisatoshis,
      Instant now) {
    var response = Json.object();
    response
        .put("requestId", request.requestId())
        .put("modelId", request.modelId())
        .put("output", answer.output())
        .put("latencyMs", usage.wallMillis());
    response
        .putObject("usage")
        .put("inputTokens", usage.inputTokens())
        .put("outputTokens", usage.outputTokens());
    var metering =
        Json.object()
            .put("requestId", request.requestId())
            .put("nodeId", node.id())
            .put("modelId", request.modelId())
            .put("promptHash", hash(request.prompt()))
            .put("inputTokens", usage.inputTokens())
            .put("outputTokens", usage.outputTokens())
            .put("wallTimeMs", usage.wallMillis())
            .put("bytesIn", usage.bytesIn())
            .put("bytesOut", usage.bytesOut())
            .put("ts", now.toEpochMilli())
            // An extension: routers allow unknown fields, and the signature covers them.
            .put("costMsat", millisatoshis);
    if (!answer.evidence().isMissingNode()) {
      // The peer's envelopes repeat the output, which doubles the size of the response.
      metering.set("offloaded", answer.evidence());
    }
    return "{\"response\":%s,\"metering\":%s}"
        .formatted(
            node.sign(response.toString(), now).json(), node.sign(metering.toString(), now).json());
  }

  static String chunk(InferenceRequest request, String delta, int index) {
    return Json.object()
        .put("requestId", request.requestId())
        .put("modelId", request.modelId())
        .put("delta", delta)
        .put("index", index)
        .toString();
  }

  /** The event for an error after the stream has started. */
  static String error(String word) {
    return Json.object().put("error", word).toString();
  }

  private static String hash(String prompt) {
    return HexFormat.of().formatHex(Sha256.of(prompt.getBytes(StandardCharsets.UTF_8)));
  }
}
