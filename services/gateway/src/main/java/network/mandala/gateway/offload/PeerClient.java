package network.mandala.gateway.offload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.telemetry.RunnerSpan;
import network.mandala.gateway.telemetry.Tracing;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.RunnerApiKey;
import network.mandala.inference.client.RunnerClient;
import network.mandala.inference.client.RunnerFailed;
import network.mandala.inference.client.RunnerKind;
import network.mandala.inference.client.RunnerSettings;

/**
 * Calls a peer as a router would. Thread-safe.
 *
 * @param peer verifies its responses
 * @param key signs the requests, as {@code nodeId}
 */
record PeerClient(
    SchnorrPublicKey peer,
    URI url,
    String nodeId,
    EnvelopePrivateKey key,
    HttpClient http,
    Tracing tracing,
    Clock clock) {

  JsonNode status() {
    return within(RunnerClient.SHORT).get("/status");
  }

  /**
   * @throws RunnerFailed unless the response is validly signed
   */
  Completion infer(CompletionRequest request, Duration atMost) {
    var reply = within(atMost).post("/infer", signed(request));
    return PeerResponse.open(reply, request.requestId(), peer);
  }

  /**
   * @throws RunnerFailed also if the signed output differs from the streamed one
   */
  Completion stream(CompletionRequest request, Duration atMost, Consumer<String> deltas) {
    var last = new JsonNode[] {MissingNode.getInstance()};
    var written = new StringBuilder();
    within(atMost)
        .events(
            "/infer/stream",
            signed(request),
            event -> {
              last[0] = event;
              var delta = event.path("delta").asText("");
              if (!delta.isEmpty()) {
                written.append(delta);
                deltas.accept(delta);
              }
            });
    if (last[0].has("error")) {
      boolean full = last[0].path("error").asText().equals("offload-unavailable");
      throw RunnerFailed.ofResponse(full ? 503 : 500, Json.object());
    }
    var answer = PeerResponse.open(last[0], request.requestId(), peer);
    if (!answer.output().contentEquals(written)) {
      throw RunnerFailed.because("the peer's signed output differs from its stream");
    }
    return answer;
  }

  private RunnerClient within(Duration atMost) {
    return new RunnerClient(
        new RunnerSettings(RunnerKind.HTTP, url, "", 0, atMost, RunnerApiKey.NONE),
        RunnerSpan.tracer(tracing, clock),
        http);
  }

  /** The peer learns neither the caller nor the payer. */
  private JsonNode signed(CompletionRequest request) {
    var payload = request.json();
    payload.putObject("metadata").put(InferenceRequest.OFFLOADED_BY, nodeId);
    try {
      return Json.PLAIN.readTree(
          Envelope.sign(
                  payload.toString(),
                  UUID.randomUUID().toString(),
                  clock.millis(),
                  key.publicKey().text(),
                  key)
              .json());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the envelope is not valid JSON", e);
    }
  }
}
