package network.mandala.gateway.offload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.InvalidEnvelope;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.RunnerFailed;

/** Verifies a peer's response as a router would. Pure. */
final class PeerResponse {

  private PeerResponse() {}

  /**
   * Unwraps the response and metering envelopes, and keeps them as evidence.
   *
   * @throws RunnerFailed unless the peer signed both for this request
   */
  static Completion open(JsonNode reply, String requestId, SchnorrPublicKey peer) {
    var response = payload(reply.path("response"), requestId, peer);
    payload(reply.path("metering"), requestId, peer);
    if (!response.path("output").isTextual()) {
      throw RunnerFailed.because("the peer's response has no output");
    }
    return new Completion(
        response.path("output").asText(),
        response.path("usage").path("inputTokens").asLong(-1),
        response.path("usage").path("outputTokens").asLong(-1),
        ((ObjectNode) reply).retain("response", "metering"));
  }

  private static JsonNode payload(JsonNode json, String requestId, SchnorrPublicKey peer) {
    try {
      var envelope = Envelope.parse(json.toString());
      if (!envelope.keyId().equals(peer.text()) || !envelope.isSignedBy(peer)) {
        throw RunnerFailed.because("the peer's response has no valid signature");
      }
      var payload = Json.PLAIN.readTree(envelope.payload());
      if (!payload.path("requestId").asText().equals(requestId)) {
        throw RunnerFailed.because("the peer's response is for another request");
      }
      return payload;
    } catch (InvalidEnvelope | JsonProcessingException e) {
      // The parser's message could quote the output.
      throw RunnerFailed.because("the peer's response has no envelopes");
    }
  }
}
