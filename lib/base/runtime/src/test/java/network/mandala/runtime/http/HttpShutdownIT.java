package network.mandala.runtime.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A client reuses a connection unless the reply says otherwise. If the server closes it anyway, the
 * next request is lost.
 */
class HttpShutdownIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String CLOSE = "connection: close";

  private final CompletableFuture<Void> accepted = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private int port;
  private Thread shutdown;

  private void start(Duration drain) {
    var server =
        HttpServer.startStreaming(
            HttpSettings.of("127.0.0.1", 0, 1024, 64, PATIENCE, drain, PATIENCE), this::answer);
    port = server.port();
    shutdown = Thread.ofVirtual().unstarted(server::close);
  }

  private void answer(Exchange exchange) {
    if (exchange.path().equals("/stream")) {
      exchange.event("", "first");
    }
    if (!exchange.path().equals("/quick")) {
      accepted.complete(null);
      released.join();
    }
    if (!exchange.isStreaming()) {
      exchange.reply(200, "text/plain", "done");
    }
  }

  @AfterEach
  void endTheDrain() throws InterruptedException {
    released.complete(null);
    shutdown.interrupt();
    shutdown.join();
  }

  @Test
  void aReplyToARequestFromBeforeTheDrainAnnouncesTheClose() throws IOException {
    start(PATIENCE);
    try (var socket = connect()) {
      shutDownDuring(socket, "/slow", this::isDraining);

      assertThat(readUntil(socket, "done")).contains(CLOSE);
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void aStreamFromBeforeTheDrainLeavesItsConnectionUsable() throws IOException {
    start(PATIENCE);
    try (var socket = connect()) {
      shutDownDuring(socket, "/stream", this::isDraining);
      assertThat(readUntil(socket, "0\r\n\r\n")).doesNotContain(CLOSE);

      request(socket, "/quick");

      assertThat(readUntil(socket, "done")).startsWith("http/1.1 200").contains(CLOSE);
    }
  }

  @Test
  void anAcceptedRequestIsAnsweredAfterThePortHasClosed() throws IOException {
    start(Duration.ZERO);
    try (var socket = connect()) {
      shutDownDuring(socket, "/slow", this::isPortClosed);

      assertThat(readUntil(socket, "done")).startsWith("http/1.1 200").contains(CLOSE);
    }
  }

  private boolean isPortClosed() {
    try (var _ = connect()) {
      return false;
    } catch (IOException refused) {
      return true;
    }
  }

  /** The request is held until the shutdown has come that far. */
  private void shutDownDuring(Socket socket, String path, Callable<Boolean> reached)
      throws IOException {
    request(socket, path);
    Awaitility.await().atMost(PATIENCE).until(accepted::isDone);
    shutdown.start();
    Awaitility.await().atMost(PATIENCE).until(reached);
    released.complete(null);
  }

  private boolean isDraining() throws IOException {
    try (var socket = connect()) {
      request(socket, "/quick");
      return readUntil(socket, "done").contains(CLOSE);
    }
  }

  private Socket connect() throws IOException {
    var socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return socket;
  }

  private static void request(Socket socket, String path) throws IOException {
    socket
        .getOutputStream()
        .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(US_ASCII));
  }

  private static String readUntil(Socket socket, String end) throws IOException {
    var text = new StringBuilder();
    while (!text.toString().endsWith(end)) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the byte after: %s", text).isNotNegative();
      text.append((char) next);
    }
    return text.toString().toLowerCase(Locale.ROOT);
  }
}
