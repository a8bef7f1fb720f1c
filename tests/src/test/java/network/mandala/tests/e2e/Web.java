package network.mandala.tests.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Set;
import org.awaitility.core.ConditionFactory;

/**
 * A visitor: asks agents over HTTP by their public names, and asks again while the ingress
 * controller has not heard yet that the pod it knows is gone. Whoever counts lost requests uses
 * {@link Load}.
 */
final class Web {
  private static final Set<Integer> NOBODY_THERE = Set.of(502, 504);

  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

  private Web() {}

  static HttpResponse<String> get(String url) {
    return send(HttpRequest.newBuilder(URI.create(url)));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return TestCluster.await()
        .until(() -> sendOnce(request), answer -> !NOBODY_THERE.contains(answer.statusCode()));
  }

  private static HttpResponse<String> sendOnce(HttpRequest.Builder request) {
    try {
      return HTTP.send(request.timeout(Duration.ofMinutes(1)).build(), BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  static HttpResponse<String> post(String url) {
    return send(HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.noBody()));
  }

  static HttpResponse<String> post(String url, String body) {
    return send(
        HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  /** The body, once the answer is 200 and contains {@code words}. */
  static String awaitWords(String url, String words) {
    return awaitWords(TestCluster.await(), url, words);
  }

  static String awaitWords(ConditionFactory wait, String url, String words) {
    return wait.ignoreExceptions()
        .alias(url + " says '" + words + "'")
        .until(
            () -> sendOnce(HttpRequest.newBuilder(URI.create(url))),
            answer -> answer.statusCode() == 200 && answer.body().contains(words))
        .body();
  }
}
