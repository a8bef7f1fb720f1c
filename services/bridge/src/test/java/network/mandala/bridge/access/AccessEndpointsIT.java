package network.mandala.bridge.access;

import static network.mandala.bridge.access.ProxyClient.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.access.AccessApi.Answer;
import network.mandala.bridge.testing.BridgeHttp;
import network.mandala.runtime.http.HttpServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessEndpointsIT {
  private static final int MEBIBYTE = 1 << 20;

  @TempDir private Path folder;

  private final AtomicInteger begun = new AtomicInteger();
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger mostRunning = new AtomicInteger();
  private final CompletableFuture<Void> release = new CompletableFuture<>();
  private HttpServer server;
  private ProxyClient proxy;

  @BeforeEach
  void start() throws IOException {
    server =
        new AccessEndpoints()
            .add("/small", Answer.class, message -> message.body().length)
            .addLarge("/large", Answer.class, message -> message.body().length)
            .addLarge("/slow", Answer.class, this::waitIfLarge)
            .listen(BridgeHttp.settings(0), 0, ProxySecret.load(ProxyClient.writeSecret(folder)));
    proxy = new ProxyClient(server.port(), SECRET);
  }

  @AfterEach
  void stop() {
    release.complete(null);
    server.close();
  }

  @Test
  void onlyTheWholeSecretOpensThePort() {
    for (var wrong : List.of("x", SECRET.substring(1), SECRET + "0", "0" + SECRET.substring(1))) {
      assertThat(new ProxyClient(server.port(), wrong).status("/small", message(1))).isEqualTo(401);
    }
    assertThat(proxy.ask("/small", message(1), Integer.class)).isEqualTo(1);
  }

  @Test
  void aWeakOrMissingSecretNamesItsFile() throws IOException {
    var empty = Files.writeString(folder.resolve("empty"), "\n");

    assertThatThrownBy(() -> ProxySecret.load(empty)).hasMessageContaining("empty must hold 32");
    assertThatThrownBy(() -> ProxySecret.load(folder.resolve("none")))
        .hasMessageContaining("none is missing");
  }

  @Test
  void whatIsNoMessageIsNoDecision() {
    assertThat(proxy.status("/other", message(1))).isEqualTo(404);
    assertThat(proxy.status("/small", Map.of("unknown", 1))).isEqualTo(400);
    assertThat(proxy.status("/small", null)).isEqualTo(400);
    assertThat(proxy.status("/small", message(64 << 10))).isEqualTo(413);
    assertThat(proxy.status("/large", message(10 * MEBIBYTE))).isEqualTo(413);
  }

  @Test
  void theLargestBodyFitsWithAPayment() {
    var message =
        new Answer(200, Map.of("x-bsv-payment", "x".repeat(MEBIBYTE)), new byte[8 * MEBIBYTE]);

    assertThat(proxy.ask("/large", message, Integer.class)).isEqualTo(8 * MEBIBYTE);
  }

  @Test
  void largeMessagesTakeTurnsAndHoldUpNeitherSmallOnesNorOtherPaths() {
    var first = proxy.send("/slow", message(8 * MEBIBYTE));
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> begun.get() == 1);
    assertThat(proxy.status("/large", message(8 * MEBIBYTE))).isEqualTo(200);
    var second = proxy.send("/slow", message(8 * MEBIBYTE));

    assertThat(proxy.status("/slow", message(1))).isEqualTo(200);
    Awaitility.await().during(Duration.ofSeconds(1)).until(() -> begun.get() == 1);
    release.complete(null);

    assertThat(first.join().statusCode()).isEqualTo(200);
    assertThat(second.join().statusCode()).isEqualTo(200);
    assertThat(mostRunning).hasValue(1);
  }

  private int waitIfLarge(Answer message) {
    if (message.body().length > 1) {
      mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
      begun.incrementAndGet();
      release.join();
      running.decrementAndGet();
    }
    return message.body().length;
  }

  private static Answer message(int bytes) {
    return new Answer(200, Map.of(), new byte[bytes]);
  }
}
