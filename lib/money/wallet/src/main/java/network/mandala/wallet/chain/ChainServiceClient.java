package network.mandala.wallet.chain;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.http.HttpClients;
import network.mandala.wallet.chain.ChainServiceUnavailable.Reason;

/** A JSON client for blockchain services, bounded in time and size. */
final class ChainServiceClient implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final int MAX_BYTES = 1 << 20;
  private static final JsonMapper JSON =
      JsonMapper.builder(
              new com.fasterxml.jackson.core.JsonFactoryBuilder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(32).build())
                  .build())
          .build();

  private final String name;
  private final URI url;
  private final String token;
  private final Duration time;
  private final int maxBytes;
  private final HttpClient http;

  /** What it said; an empty object where that was no JSON. */
  record Answer(int status, JsonNode body) {}

  /**
   * @param name for display
   * @param token empty: none is sent
   * @param time for the whole of a call
   */
  ChainServiceClient(String name, URI url, String token, Duration time) {
    this(name, url, token, time, MAX_BYTES);
  }

  ChainServiceClient(String name, URI url, String token, Duration time, int maxBytes) {
    this.maxBytes = maxBytes;
    this.name = name;
    this.url = url;
    this.token = token;
    this.time = time;
    this.http = HttpClients.create(CONNECT);
  }

  Answer post(String path, Object body, Map<String, String> headers) {
    try {
      return call(
          request(path)
              .header("content-type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))),
          headers);
    } catch (IOException e) {
      throw new IllegalStateException("cannot write the request as JSON", e);
    }
  }

  Answer get(String path) {
    return call(request(path).GET(), Map.of());
  }

  private HttpRequest.Builder request(String path) {
    var base = url.toString();
    var request =
        HttpRequest.newBuilder(
                URI.create(
                    (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path))
            .header("accept", "application/json");
    return token.isEmpty() ? request : request.header("authorization", authorization());
  }

  /** WhatsOnChain, known by its paths, takes the bare key. */
  private String authorization() {
    return url.getPath().matches(".*/v1/bsv/(main|test)/?") ? token : "Bearer " + token;
  }

  private Answer call(HttpRequest.Builder request, Map<String, String> headers) {
    headers.forEach(request::header);
    var future = http.sendAsync(request.build(), HttpClients.boundedBody(maxBytes));
    try {
      return answer(future.get(time.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      future.cancel(true);
      throw new ChainServiceUnavailable(
          Reason.UNREACHABLE, name + " does not answer in time", null);
    } catch (ExecutionException e) {
      throw new ChainServiceUnavailable(
          Reason.UNREACHABLE, name + " cannot be reached", e.getCause());
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw new ChainServiceUnavailable("the bridge is shutting down");
    }
  }

  private Answer answer(HttpResponse<byte[]> response) {
    int status = response.statusCode();
    if (status == 401 || status == 403) {
      throw new ChainServiceUnavailable(
          Reason.DENIED, name + " denied access: check its token", null);
    }
    if (status == 429) {
      throw new ChainServiceUnavailable(
          Reason.RATE_LIMITED, name + " answers with status 429", null);
    }
    if (status >= 500 || status / 100 == 3) {
      throw new ChainServiceUnavailable(name + " answers with status " + status);
    }
    try {
      var body = JSON.readTree(response.body());
      return new Answer(
          status, body == null || !body.isContainerNode() ? JSON.createObjectNode() : body);
    } catch (IOException e) {
      return new Answer(status, JSON.createObjectNode());
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
