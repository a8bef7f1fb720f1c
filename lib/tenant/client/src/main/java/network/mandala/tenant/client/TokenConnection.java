package network.mandala.tenant.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import network.mandala.http.HttpClients;
import network.mandala.tenant.api.BearerToken;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Requests with a bearer token. Replies are not signed, so only TLS vouches for them. */
public final class TokenConnection implements BridgeConnection {
  private static final Duration ANSWER = Duration.ofSeconds(90);
  private static final long MAX_BYTES = 32L << 20;
  private final HttpClient http = HttpClients.create(Duration.ofSeconds(5));
  private final BridgeUrl url;
  private final BearerToken token;

  public TokenConnection(BridgeUrl url, BearerToken token) {
    this.url = url;
    this.token = token;
  }

  @Override
  public String caller() {
    return token.toString();
  }

  @Override
  public Answer send(
      String method, String target, Map<String, String> headers, byte[] body, boolean repeatable) {
    var request =
        HttpRequest.newBuilder(url.resolve(target))
            .timeout(ANSWER)
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
            .header("content-type", "application/json")
            .header("authorization", "Bearer " + token.reveal());
    headers.forEach(request::header);
    try {
      var reply =
          plain(
              request.build(),
              HttpResponse.BodyHandlers.limiting(
                  HttpResponse.BodyHandlers.ofByteArray(), MAX_BYTES));
      return new Answer(reply.statusCode(), reply.body());
    } catch (IOException e) {
      if (repeatable) {
        return send(method, target, headers, body, false);
      }
      throw new TenantError(
          ErrorCode.UNAVAILABLE,
          "%s does not answer (%s): check the address, or ask the provider"
              .formatted(
                  url, Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName())),
          e);
    }
  }

  @Override
  public <T> HttpResponse<T> plain(HttpRequest request, HttpResponse.BodyHandler<T> body)
      throws IOException {
    try {
      return http.send(request, body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
