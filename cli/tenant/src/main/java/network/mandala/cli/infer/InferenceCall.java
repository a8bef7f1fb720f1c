package network.mandala.cli.infer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.tenant.client.BridgeEvents;
import network.mandala.terminal.Failure;

/** One signed call over HTTP: as a stream, or as a whole where a router knows no streams. */
final class InferenceCall {
  private static final int LARGEST = 64 << 20;
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private final URI url;
  private final Duration timeout;
  private final EnvelopePrivateKey key;
  private final String keyId;

  InferenceCall(URI url, Duration timeout, EnvelopePrivateKey key, String keyId) {
    if (url.getHost() == null || !Objects.toString(url.getScheme()).matches("(?i)https?")) {
      throw new Failure(url + " is not an http or https URL");
    }
    this.url = url;
    this.timeout = timeout;
    this.key = key;
    this.keyId = keyId;
  }

  /**
   * What came back; nobody has looked at its signatures.
   *
   * @param whole the two envelopes
   * @param streamed all pieces, where there were any
   */
  record Answer(JsonNode whole, String streamed, boolean isStreamed) {}

  /**
   * @param paymentRequests is given the signed request for payment in a 402, before that fails
   */
  Answer ask(ObjectNode payload, Consumer<String> pieces, Consumer<JsonNode> paymentRequests) {
    return calling(
        client -> {
          var response = send(client, "/infer/stream", payload);
          if (response.statusCode() == OK) {
            return flow(response.body(), pieces);
          }
          if (response.statusCode() == NOT_FOUND) {
            response.body().close();
            response = send(client, "/infer", payload);
          }
          return new Answer(whole(response, paymentRequests), "", false);
        });
  }

  /** Posts a signed payload, and returns the response's JSON unchecked. */
  JsonNode post(String path, ObjectNode payload) {
    return calling(client -> whole(send(client, path, payload), _ -> {}));
  }

  private JsonNode whole(HttpResponse<InputStream> response, Consumer<JsonNode> paymentRequests)
      throws IOException {
    try (var body = response.body()) {
      var json =
          json(new String(body.readNBytes(LARGEST), StandardCharsets.UTF_8), response.statusCode());
      if (response.statusCode() == OK) {
        return json;
      }
      if (json.path("payment").isObject()) {
        paymentRequests.accept(json.path("payment"));
      }
      throw refused(response.statusCode(), json);
    }
  }

  private interface Exchange<T> {
    T with(HttpClient client) throws IOException, InterruptedException;
  }

  private <T> T calling(Exchange<T> exchange) {
    try (var client = HttpClients.create(Duration.ofSeconds(10))) {
      return exchange.with(client);
    } catch (IOException e) {
      throw new Failure(
          "no answer from "
              + url
              + ": "
              + (e.getMessage() == null ? "connection refused" : e.getMessage()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted", e);
    }
  }

  private HttpResponse<InputStream> send(HttpClient client, String path, ObjectNode payload)
      throws IOException, InterruptedException {
    var envelope =
        Envelope.sign(
            payload.toString(),
            UUID.randomUUID().toString(),
            System.currentTimeMillis(),
            keyId,
            key);
    return send(client, path, envelope);
  }

  /** Hands a receipt to a router, which keeps it for the call that it pays. */
  void deliver(Envelope receipt) {
    calling(client -> whole(send(client, "/payment-receipt", receipt), _ -> {}));
  }

  private HttpResponse<InputStream> send(HttpClient client, String path, Envelope envelope)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(url.toString().replaceAll("/+$", "") + path))
            .timeout(timeout)
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(envelope.json()))
            .build();
    return client.send(request, BodyHandlers.ofInputStream());
  }

  private static Answer flow(InputStream body, Consumer<String> pieces) {
    var streamed = new StringBuilder();
    var whole = new JsonNode[1];
    try (var events = new BridgeEvents(body)) {
      events.forEach(
          event -> {
            switch (event.name()) {
              case "chunk" -> {
                var delta = event.data().path("delta").asText();
                streamed.append(delta);
                pieces.accept(delta);
              }
              case "final" -> whole[0] = event.data();
              case "error" ->
                  throw new Failure("the answer broke off: " + event.data().path("error").asText());
              default -> {
                // A later provider may say more.
              }
            }
          });
    }
    if (whole[0] == null) {
      throw new Failure("the answer broke off before the provider signed it");
    }
    return new Answer(whole[0], streamed.toString(), true);
  }

  private static Failure refused(int status, JsonNode json) {
    var word = json.path("error").asText("status " + status);
    var details = json.path("details");
    return new Failure(
        "refused: " + word + (details.isMissingNode() ? "" : " " + details) + advice(word, json));
  }

  private static String advice(String word, JsonNode json) {
    return switch (word) {
      case "payment-required" ->
          json.has("payment") || json.has("details")
              ? ". Pay and attach the receipt (--receipts), or top up the project that pays for this key"
              : ". It sent no payment request: get the price with fedai quote, pay the provider, and attach the receipt (--receipts)";
      case "router-not-allowed" ->
          ". The provider has to allow this key (gateway.router, or ROUTER_PUBLIC_KEY_PEM)";
      case "model-not-found" -> ". Available models: mandala model list";
      case "ts-out-of-window" -> ". Is the clock of this machine right?";
      default -> "";
    };
  }

  private JsonNode json(String text, int status) {
    try {
      return Json.PLAIN.readTree(text);
    } catch (JsonProcessingException e) {
      throw new Failure(
          "%s answered %d without JSON: is it a gateway or router?".formatted(url, status), e);
    }
  }
}
