package network.mandala.llama;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.model.ModelFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LlamaProcessTest {
  @ParameterizedTest
  @CsvSource({
    "echo opening the driver; exec sleep 600, 1, CrashLooping, did not respond for 1 seconds: opening the driver",
    "echo unknown option; exit 3, 600, ModelInvalid, ended with exit code 3: unknown option"
  })
  void aStartThatHangsOrFailsIsExplained(
      String script, int seconds, String reason, String explanation) throws Exception {
    try (var client = HttpClient.newHttpClient();
        var process = start(client, script)) {
      var problem = process.awaitLoad(Duration.ofSeconds(seconds)).orElseThrow().toException();

      assertThat(problem).hasMessageEndingWith(explanation);
      assertThat(problem.reason()).isEqualTo(reason);
    }
  }

  @Test
  void silenceCountsFromTheLastResponseOfALongLoad() throws Exception {
    // At 50 ms a poll, the load outlasts the allowed silence. The client repeats a dropped GET
    // once.
    int loading = 45;
    int dropped = 2;
    var polls = new AtomicInteger();
    try (var client = HttpClient.newHttpClient();
        var process = start(client, "exec sleep 600")) {
      var server =
          HttpServer.create(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), process.address().getPort()),
              0);
      server.createContext(
          "/health",
          exchange -> {
            try (exchange) {
              int poll = polls.incrementAndGet();
              if (poll <= loading || poll > loading + dropped) {
                exchange.sendResponseHeaders(poll <= loading ? 503 : 200, -1);
              }
            }
          });
      server.start();
      try {
        assertThat(process.awaitLoad(Duration.ofSeconds(2))).isEmpty();
        assertThat(polls).hasValue(loading + dropped + 1);
      } finally {
        server.stop(0);
      }
    }
  }

  @Test
  void thePortIsNoneThatLinuxGivesToOutgoingConnections() throws IOException {
    try (var client = HttpClient.newHttpClient();
        var process = start(client, "true")) {
      assertThat(process.address().getPort()).isBetween(1024, 32_767);
    }
  }

  private static LlamaProcess start(HttpClient client, String script) throws IOException {
    var program = new LlamaProgram(List.of("/bin/sh", "-c", script, "sh"), Map.of());
    var header = new ModelFile("llama", 1, "Q8_0", 4096, false, 1, 1);
    return LlamaProcess.start(
        client, program, new LlamaProgram.Load(Path.of("a.gguf"), header, "a", 1, 1, 1, List.of()));
  }
}
