package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.http.Json;

/** An agent that runs {@code e2e/callee}, as its callers see it. No request is repeated. */
record Callee(String url) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();

  Callee {
    url = url.replaceFirst("/$", "");
  }

  /** A token or key of null sends none. Headers are names and values in turn. */
  HttpResponse<String> get(String path, String bearer, String... headers)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT);
    if (bearer != null) {
      request.header("Authorization", "Bearer " + bearer);
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> expect(int status, String path, String bearer, String... headers)
      throws IOException, InterruptedException {
    var answer = get(path, bearer, headers);
    assertThat(answer.statusCode()).as("%s%s said: %s", url, path, answer.body()).isEqualTo(status);
    return answer;
  }

  /** The JSON of an answer with status 200. */
  JsonNode read(String path, String bearer, String... headers)
      throws IOException, InterruptedException {
    return Json.PLAIN.readTree(expect(200, path, bearer, headers).body());
  }

  /** Until the route is there, and leads to what gives this answer. */
  Callee await(int status, String bearer) {
    TestCluster.await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .untilAsserted(() -> expect(status, "/", bearer));
    return this;
  }

  /** The first message of a WebSocket, or the status that refuses it. */
  String greeting(String bearer) throws InterruptedException, TimeoutException, ExecutionException {
    var message = new CompletableFuture<String>();
    var builder = HTTP.newWebSocketBuilder();
    if (bearer != null) {
      builder.header("Authorization", "Bearer " + bearer);
    }
    var listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            message.complete(text.toString());
            socket.abort();
            return null;
          }
        };
    try {
      var _ =
          builder
              .buildAsync(URI.create(url.replaceFirst("^http", "ws") + "/socket"), listener)
              .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WebSocketHandshakeException refused) {
        return "refused with " + refused.getResponse().statusCode();
      }
      throw e;
    }
    return message.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
