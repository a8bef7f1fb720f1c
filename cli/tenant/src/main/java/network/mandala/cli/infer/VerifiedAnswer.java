package network.mandala.cli.infer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePublicKey;
import network.mandala.identity.fedai.InvalidEnvelope;
import network.mandala.terminal.Failure;

/**
 * An answer whose signatures are good.
 *
 * @param signer who signed both parts; empty if the caller accepts a signer whose key it lacks
 * @param costMsat thousandths of a satoshi; negative where the provider does not say
 */
record VerifiedAnswer(
    String output,
    long inputTokens,
    long outputTokens,
    long wallTimeMs,
    long costMsat,
    String signer) {
  private static final long PER_SATOSHI = 1000;

  /**
   * Checks it.
   *
   * @param signers the key that must have signed for a key ID
   */
  static VerifiedAnswer of(
      InferenceCall.Answer answer,
      String requestId,
      Function<String, Optional<EnvelopePublicKey>> signers) {
    try {
      var response = Envelope.parse(answer.whole().path("response").toString());
      var metering = Envelope.parse(answer.whole().path("metering").toString());
      if (!response.keyId().equals(metering.keyId())) {
        throw new Failure("the answer and its usage record are signed by different keys");
      }
      var signer = signers.apply(response.keyId());
      if (signer.isPresent()
          && !(response.isSignedBy(signer.get()) && metering.isSignedBy(signer.get()))) {
        throw new Failure(
            "the answer is not signed by "
                + signer.get().text()
                + ": it may have been altered in transit");
      }
      var said = Json.PLAIN.readTree(response.payload());
      var used = Json.PLAIN.readTree(metering.payload());
      requireOf(requestId, said);
      requireOf(requestId, used);
      return new VerifiedAnswer(
          said.path("output").asText(),
          used.path("inputTokens").asLong(),
          used.path("outputTokens").asLong(),
          used.path("wallTimeMs").asLong(),
          used.path("costMsat").asLong(-1),
          signer.map(EnvelopePublicKey::text).orElse(""));
    } catch (InvalidEnvelope | JsonProcessingException e) {
      throw new Failure("the response is not a signed answer", e);
    }
  }

  private static void requireOf(String requestId, JsonNode payload) {
    if (!payload.path("requestId").asText().equals(requestId)) {
      throw new Failure("this is the answer to another call");
    }
  }

  String summary() {
    return "%d tokens read, %d written in %d ms%s; %s"
        .formatted(
            inputTokens,
            outputTokens,
            wallTimeMs,
            cost(),
            signer.isEmpty()
                ? "the signature is NOT verified: pass the node's public key with --node-key"
                : "signed by " + signer);
  }

  /** The usage record does not say whether anybody was charged. */
  private String cost() {
    return costMsat < 0
        ? ""
        : ", list price %d.%03d sat".formatted(costMsat / PER_SATOSHI, costMsat % PER_SATOSHI);
  }

  Map<String, Object> view() {
    var view = new LinkedHashMap<String, Object>();
    view.put("output", output);
    view.put("inputTokens", inputTokens);
    view.put("outputTokens", outputTokens);
    view.put("wallTimeMs", wallTimeMs);
    if (costMsat >= 0) {
      view.put("costMsat", costMsat);
    }
    view.put("signedBy", signer.isEmpty() ? null : signer);
    return view;
  }
}
