package network.mandala.bridge.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.apikey.NewApiKey;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ChatMessage;
import network.mandala.tenant.api.view.ChatAnswer;

/**
 * Calls the gateway with a short-lived API key of the project, which never leaves this process.
 * Thread-safe.
 */
final class GatewayChat implements AutoCloseable {
  private static final String KEY_NAME = "model.chat";
  private static final Duration KEY_USE = Duration.ofHours(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int MAX_PROJECTS = 10_000;
  private static final long MAX_ANSWER_BYTES = 4 << 20;

  private final URI gateway;
  private final ApiKeys keys;
  private final Clock clock;
  private final HttpClient http = HttpClients.local(Duration.ofSeconds(5));
  private final Cache<String, NewApiKey> keyByAccount =
      Caffeine.newBuilder().maximumSize(MAX_PROJECTS).expireAfterWrite(KEY_USE).build();

  GatewayChat(URI gateway, ApiKeys keys, Clock clock) {
    this.gateway = gateway;
    this.keys = keys;
    this.clock = clock;
  }

  ChatAnswer ask(String account, String model, List<ChatMessage> messages, Integer maxTokens) {
    var body =
        Json.object()
            .put("model", model)
            .put("max_tokens", maxTokens)
            .removeNulls()
            .putPOJO("messages", messages);
    try {
      var response = send(account, body);
      if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
        // An admin has revoked the key. Nothing was charged.
        keyByAccount.invalidate(account);
        response = send(account, body);
      }
      return read(response.statusCode(), Json.PLAIN.readTree(response.body()));
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.UNAVAILABLE, "the provider's gateway for models does not answer: try again", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TenantError(ErrorCode.UNAVAILABLE, "the bridge is shutting down: try again", e);
    }
  }

  private HttpResponse<byte[]> send(String account, JsonNode body)
      throws IOException, InterruptedException {
    var key =
        keyByAccount.get(
            account,
            id ->
                keys.create(
                    id, KEY_NAME, KeyLimits.NONE, clock.instant().plus(KEY_USE).plus(TIMEOUT)));
    var request =
        HttpRequest.newBuilder(
                URI.create(gateway.toString().replaceFirst("/*$", "/chat/completions")))
            .timeout(TIMEOUT)
            .header("Authorization", "Bearer " + key.secret().reveal())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)))
            .build();
    return http.send(request, HttpClients.boundedBody(MAX_ANSWER_BYTES));
  }

  private static ChatAnswer read(int status, JsonNode answer) {
    if (status != HttpURLConnection.HTTP_OK) {
      throw new TenantError(
          code(status, answer.at("/error/code").asText()),
          answer.at("/error/message").asText("the model did not answer: try again"));
    }
    var usage = answer.path("usage");
    return new ChatAnswer(
        answer.at("/choices/0/message/content").asText(""),
        answer.at("/choices/0/finish_reason").asText("stop"),
        usage.path("prompt_tokens").asLong(),
        usage.path("completion_tokens").asLong(),
        usage.path("cost_msat").asLong());
  }

  /** A 401 would tell the caller that its own sign-in has ended. */
  private static ErrorCode code(int status, String openAiCode) {
    if (openAiCode.equals("insufficient_quota")) {
      return ErrorCode.UNPAID;
    }
    return status == HttpURLConnection.HTTP_UNAUTHORIZED
            || status >= HttpURLConnection.HTTP_INTERNAL_ERROR
        ? ErrorCode.UNAVAILABLE
        : ErrorCode.of(status);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
