package network.mandala.runner.llama;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.function.Consumer;
import network.mandala.http.Json;
import network.mandala.http.sse.SseReader;
import network.mandala.runner.call.Refused;

/** Calls llama-server. Interrupting a call closes its connection, which stops the work. */
record LlamaClient(HttpClient http) {
  private static final int MAX_EVENT_BYTES = 64 << 20;
  private static final int OK = 200;
  private static final int SERVER_ERROR = 500;
  private static final Duration GET_TIMEOUT = Duration.ofMinutes(1);

  /** Marks a chat template's rejection, which llama-server reports as a server error. */
  private static final String OF_TEMPLATE = "Jinja Exception";

  JsonNode get(URI address) throws IOException, InterruptedException {
    try (var in = send(HttpRequest.newBuilder(address).timeout(GET_TIMEOUT).build()).body()) {
      return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  JsonNode ask(URI address, JsonNode body) throws IOException, InterruptedException {
    try (var in = post(address, body)) {
      return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  void follow(URI address, JsonNode body, Consumer<JsonNode> events)
      throws IOException, InterruptedException {
    try (var in = new PacedInput(post(address, body))) {
      var reader = new SseReader(in, MAX_EVENT_BYTES);
      for (var event = reader.next(); event != null; event = reader.next()) {
        if (!event.isDone()) {
          var json = event.json();
          if (json.path("stop").asBoolean() || json.at("/choices/0/finish_reason").isTextual()) {
            in.stopPacing();
          }
          if (json.has("error")) {
            throw refusal(json.path("error").path("code").asInt(SERVER_ERROR), json);
          }
          events.accept(json);
        }
      }
    }
  }

  private InputStream post(URI address, JsonNode body) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(address)
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(body.toString()))
            .build();
    var response = send(request);
    if (response.statusCode() == OK) {
      return response.body();
    }
    try (var in = response.body()) {
      throw refusal(
          response.statusCode(), parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
    }
  }

  /**
   * Tries twice: llama-server may close a connection after a stream, as the next call reuses it.
   */
  private HttpResponse<InputStream> send(HttpRequest request)
      throws IOException, InterruptedException {
    try {
      return http.send(request, BodyHandlers.ofInputStream());
    } catch (IOException noResponse) {
      return http.send(request, BodyHandlers.ofInputStream());
    }
  }

  /**
   * Replaces llama-server's text, which could quote the prompt. The gateway matches these texts.
   */
  private static RuntimeException refusal(int status, JsonNode answer) throws IOException {
    var error = answer.path("error");
    if (error.path("type").asText().equals("exceed_context_size_error")) {
      return new Refused(
          400,
          "context-window-exceeded",
          "the prompt has %d tokens; prompt and answer together can have %d"
              .formatted(error.path("n_prompt_tokens").asLong(), error.path("n_ctx").asLong()));
    }
    if (error.path("message").asText().contains(OF_TEMPLATE)) {
      return new Refused(
          400,
          "invalid-request",
          "the model's template does not take these messages: do user and assistant take turns?");
    }
    if (status >= SERVER_ERROR) {
      throw new IOException("llama-server returned status " + status);
    }
    return new Refused(400, "invalid-request", "the model cannot process this request");
  }

  private static JsonNode parse(String text) throws IOException {
    try {
      return Json.PLAIN.readTree(text);
    } catch (JsonProcessingException e) {
      // The parser's message would quote the output.
      throw new IOException("llama-server's response is not JSON");
    }
  }
}
