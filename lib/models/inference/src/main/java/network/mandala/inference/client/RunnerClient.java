package network.mandala.inference.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.http.sse.SseReader;

/** HTTP calls to one Runner, bounded in time and response size. */
public final class RunnerClient {
  public static final Duration SHORT = Duration.ofSeconds(5);

  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final int MAX_RESPONSE_BYTES = 64 << 20;
  private static final int MAX_ERROR_BYTES = 1 << 16;
  private static final int MAX_EVENT_BYTES = 4 << 20;
  private static final int OK = 200;

  private final URI base;
  private final Duration timeout;
  private final RunnerApiKey apiKey;
  private final CallTracer tracer;
  private final HttpClient client;

  public RunnerClient(RunnerSettings settings, CallTracer tracer, HttpClient client) {
    this.tracer = tracer;
    this.client = client;
    // OpenAI clients are given llama-server's address with /v1, but its own routes are above that.
    var ending = settings.kind() == RunnerKind.LLAMA_CPP ? "(/v1)?/*$" : "/+$";
    this.base = URI.create(settings.url().toString().replaceFirst(ending, ""));
    this.timeout = settings.timeout();
    this.apiKey = settings.apiKey();
  }

  /** An HTTP client to share between Runners. Virtual threads make its hand-offs faster. */
  public static HttpClient http() {
    return HttpClients.builder(CONNECT)
        .executor(Executors.newVirtualThreadPerTaskExecutor())
        .build();
  }

  public JsonNode get(String path) {
    return exchange(request(path).GET().build(), SHORT, head -> {}, RunnerClient::json);
  }

  boolean answers(String path) {
    try {
      return exchange(request(path).GET().build(), SHORT, head -> {}, body -> true);
    } catch (RunnerFailed e) {
      return false;
    }
  }

  public JsonNode post(String path, JsonNode body) {
    return post(path, body, timeout, RunnerClient::json);
  }

  /** For a request that runs no model. */
  JsonNode postBriefly(String path, JsonNode body) {
    return post(path, body, SHORT, RunnerClient::json);
  }

  /** Passes on the data of each server-sent event. A plain JSON response is one event. */
  public void events(String path, JsonNode body, Consumer<JsonNode> events) {
    post(
        path,
        body,
        timeout,
        in -> {
          var peeked = new BufferedInputStream(in);
          peeked.mark(1);
          boolean isWhole = peeked.read() == '{';
          peeked.reset();
          if (isWhole) {
            events.accept(json(peeked));
          } else {
            read(peeked, events);
          }
          return true;
        });
  }

  private <T> T post(String path, JsonNode body, Duration max, Reading<T> reading) {
    var request =
        request(path)
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(body.toString()));
    try (var span = tracer.start(base, path)) {
      span.headers().forEach(request::header);
      try {
        return exchange(request.build(), max, span::responded, reading);
      } catch (RunnerFailed e) {
        span.failed(e);
        throw e;
      }
    }
  }

  private HttpRequest.Builder request(String path) {
    // Providers publish their address with its /v1.
    var request =
        HttpRequest.newBuilder(
            URI.create(
                base + (base.getPath().endsWith("/v1") ? path.replaceFirst("^/v1/", "/") : path)));
    return apiKey.isNone() ? request : request.header("authorization", apiKey.bearer());
  }

  private interface Reading<T> {
    T read(InputStream in) throws IOException;
  }

  /** Giving up closes the connection, which stops the Runner's work. */
  private <T> T exchange(
      HttpRequest request, Duration max, Consumer<HttpHeaders> head, Reading<T> reading) {
    long end = System.nanoTime() + max.toNanos();
    var pending = client.sendAsync(request, BodyHandlers.ofInputStream());
    var response = await(pending, max);
    head.accept(response.headers());
    try (var in = response.body();
        var watch = ReadTimeout.of(in, Duration.ofNanos(Math.max(1, end - System.nanoTime())))) {
      try {
        if (response.statusCode() != OK) {
          throw refusal(response.statusCode(), in);
        }
        return reading.read(in);
      } catch (IOException e) {
        throw watch.isOver()
            ? RunnerFailed.timeout()
            : RunnerFailed.because("the runner's response is incomplete", e);
      }
    } catch (IOException e) {
      throw RunnerFailed.because("the runner's response is incomplete", e);
    }
  }

  private static RunnerFailed refusal(int status, InputStream in) throws IOException {
    try {
      return RunnerFailed.ofResponse(status, Json.PLAIN.readTree(in.readNBytes(MAX_ERROR_BYTES)));
    } catch (JsonProcessingException e) {
      return RunnerFailed.ofResponse(status, Json.object());
    }
  }

  private static HttpResponse<InputStream> await(
      CompletableFuture<HttpResponse<InputStream>> pending, Duration max) {
    try {
      return pending.get(max.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      pending.cancel(true);
      throw RunnerFailed.timeout();
    } catch (ExecutionException e) {

      throw RunnerFailed.unreachable(e.getCause());
    } catch (InterruptedException e) {
      pending.cancel(true);
      Thread.currentThread().interrupt();
      throw RunnerFailed.because("the call was interrupted", e);
    }
  }

  private static JsonNode json(InputStream in) throws IOException {
    var bytes = in.readNBytes(MAX_RESPONSE_BYTES + 1);
    if (bytes.length > MAX_RESPONSE_BYTES) {
      throw RunnerFailed.because("the runner's response is too large");
    }
    return parse(new String(bytes, StandardCharsets.UTF_8));
  }

  private static JsonNode parse(String text) {
    try {
      var json = Json.PLAIN.readTree(text);
      if (json != null && json.isObject()) {
        return json;
      }
    } catch (JsonProcessingException e) {
      // The parser's message would quote the output.
    }
    throw RunnerFailed.because("the runner's response is not a JSON object");
  }

  private static void read(InputStream in, Consumer<JsonNode> events) throws IOException {
    long size = 0;
    var reader = new SseReader(in, MAX_EVENT_BYTES);
    for (var event = reader.next(); event != null && !event.isDone(); event = reader.next()) {
      size += event.data().length();
      if (size > MAX_RESPONSE_BYTES) {
        throw RunnerFailed.because("the runner's response is too large");
      }
      events.accept(parse(event.data()));
    }
  }
}
