package network.mandala.llama;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** One run of llama-server. */
final class LlamaProcess implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration SHORT = Duration.ofSeconds(5);
  private static final Duration END = Duration.ofSeconds(5);
  private static final int OK = 200;
  private static final int NO_RESPONSE = 0;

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

  /** The server binds it later, so it lies below the ports that outgoing connections get. */
  private static int freePort() throws IOException {
    for (int attempt = 1; ; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(20_000, 30_000);
      try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (BindException e) {
        if (attempt == 100) {
          throw e;
        }
      }
    }
  }

  URI address() {
    return address;
  }

  /** A start that failed, because the server either hung or exited. */
  record FailedStart(boolean hung, String description) {
    /** A server listens before it reads the model, so its silence is not the model's fault. */
    ModelLoadException toException() {
      return hung
          ? new ModelLoadException("CrashLooping", "llama-server " + description)
          : new ModelLoadException(
              "ModelInvalid", "llama.cpp cannot load the model: " + description);
    }
  }

  /**
   * Waits until the model is loaded, or else says why it was not. A server that loads responds with
   * 503 and may take any time, but a silent one is killed.
   */
  Optional<FailedStart> awaitLoad(Duration maxSilence) throws InterruptedException {
    long heard = System.nanoTime();
    while (process.isAlive()) {
      int status = status("/health", SHORT);
      if (status == OK) {
        output.startRedacting();
        return Optional.empty();
      }
      if (status != NO_RESPONSE) {
        heard = System.nanoTime();
      } else if (System.nanoTime() - heard > maxSilence.toNanos()) {
        // The log comes first, because a kill closes the output.
        var description = withLogTail(silence(maxSilence));
        kill();
        return Optional.of(new FailedStart(true, description));
      }
      process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS);
    }
    return Optional.of(new FailedStart(false, ending()));
  }

  private static String silence(Duration length) {
    return "did not respond for %d seconds".formatted(length.toSeconds());
  }

  /** Waits until it exits or hangs, and describes which. */
  String awaitEnd(Duration maxSilence) throws InterruptedException {
    while (!process.waitFor(maxSilence.toMillis(), TimeUnit.MILLISECONDS)) {
      if (status("/metrics", maxSilence) != OK && process.isAlive()) {
        return silence(maxSilence);
      }
    }
    return ending();
  }

  /** The exit code and the last log lines. */
  private String ending() throws InterruptedException {
    return withLogTail("ended with exit code " + process.exitValue());
  }

  private String withLogTail(String event) throws InterruptedException {
    var words = output.finalText();
    return event + (words.isEmpty() ? "" : ": " + words);
  }

  private int status(String path, Duration max) throws InterruptedException {
    var request = HttpRequest.newBuilder(address.resolve(path)).timeout(max);
    if (!apiKey.isEmpty()) {
      request.header("authorization", "Bearer " + apiKey);
    }
    try {
      return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      return NO_RESPONSE;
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
