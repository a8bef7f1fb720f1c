package network.mandala.images.training;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;

/** A few answers of the mock: a model is loaded by llama.cpp, not by the program itself. */
public final class RunnerTraining implements Training {
  private static final Duration LONGEST = Duration.ofMinutes(2);

  /** Each path with a call for it; without one it is only looked at. */
  private static final Map<String, String> CALLS =
      Map.of(
          "/infer", "{\"requestId\":\"1\",\"prompt\":\"hello\",\"maxTokens\":1}",
          "/infer/stream", "{\"requestId\":\"1\",\"prompt\":\"hello\",\"maxTokens\":1}",
          "/v1/chat/completions", "{\"messages\":[{\"role\":\"user\",\"content\":\"hello\"}]}",
          "/health", "",
          "/metrics", "",
          "/load", "",
          "/facts", "");

  private final int port = Waiting.freePort();

  public RunnerTraining() throws IOException {}

  @Override
  public Map<String, String> environment() {
    return Map.of("RUNNER_BACKEND", "mock", "RUNNER_PORT", Integer.toString(port));
  }

  @Override
  public void awaitEnd(Process process) throws InterruptedException {
    try (var client = HttpClient.newHttpClient()) {
      Waiting.await("runner", process, LONGEST, "answers", () -> isAnswered(client));
    }
  }

  private boolean isAnswered(HttpClient client) {
    try {
      for (var call : CALLS.entrySet()) {
        var request = HttpRequest.newBuilder(at(call.getKey())).timeout(LONGEST);
        if (!call.getValue().isEmpty()) {
          request.POST(BodyPublishers.ofString(call.getValue()));
        }
        if (client.send(request.build(), BodyHandlers.discarding()).statusCode() != 200) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      // It has not started yet.
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private URI at(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  @Override
  public void close() {
    // Nothing of it runs.
  }
}
