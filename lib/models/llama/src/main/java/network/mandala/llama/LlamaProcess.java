package network.mandala.llama;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** One run of llama-server. */
final class LlamaProcess implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration SHORT = Duration.ofSeconds(5);
  private static final Duration END = Duration.ofSeconds(5);
  private static final int OK = 200;

  private final HttpClient client;
  private final Process process;
  private final LogTail output;
  private final URI address;

  /** Empty if it asks for none. */
  private final String apiKey;

  private LlamaProcess(HttpClient client, Process process, URI address, String apiKey) {
    this.client = client;
    this.process = process;
    this.output = LogTail.of(process);
    this.address = address;
    this.apiKey = apiKey;
  }

  static LlamaProcess start(HttpClient client, LlamaProgram program, LlamaProgram.Load load)
      throws IOException {
    int port = freePort();
    return new LlamaProcess(
        client,
        program.process(load, port).start(),
        URI.create("http://127.0.0.1:" + port),
        program.environment().getOrDefault(LlamaProgram.API_KEY, ""));
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  URI address() {
    return address;
  }

  /** Waits until it responds; false if it exits first. */
  boolean awaitReady() throws InterruptedException {
    while (process.isAlive()) {
      if (answers("/health", SHORT)) {
        output.startRedacting();
        return true;
      }
      process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS);
    }
    return false;
  }

  /** Waits until it exits or hangs, and describes which. */
  String awaitEnd(Duration maxSilence) throws InterruptedException {
    while (!process.waitFor(maxSilence.toMillis(), TimeUnit.MILLISECONDS)) {
      if (!answers("/metrics", maxSilence) && process.isAlive()) {
        return "did not respond for %d seconds".formatted(maxSilence.toSeconds());
      }
    }
    return ending();
  }

  /** The exit code and the last log lines. */
  String ending() {
    int code = process.exitValue();
    var words = output.text();
    return "ended with exit code " + code + (words.isEmpty() ? "" : ": " + words);
  }

  private boolean answers(String path, Duration max) throws InterruptedException {
    var request = HttpRequest.newBuilder(address.resolve(path)).timeout(max);
    if (!apiKey.isEmpty()) {
      request.header("authorization", "Bearer " + apiKey);
    }
    try {
      return client.send(request.build(), BodyHandlers.discarding()).statusCode() == OK;
    } catch (IOException e) {
      return false;
    }
  }

  /** For a hung process. */
  void kill() {
    process.destroyForcibly();
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (process.waitFor(END.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process.destroyForcibly();
  }
}
