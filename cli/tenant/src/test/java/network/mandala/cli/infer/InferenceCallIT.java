package network.mandala.cli.infer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import network.mandala.cli.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InferenceCallIT {
  @Test
  void anUnknownModelIsRefusedWithHowToListTheModels(@TempDir Path folder) throws IOException {
    var key = folder.resolve("key").toString();
    CommandRun.of("", "keys gen --out", key).ok();
    var gateway =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    gateway.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(400, 0);
            exchange.getResponseBody().write("{\"error\": \"model-not-found\"}".getBytes(UTF_8));
          }
        });
    gateway.start();
    try {
      var url = "http://127.0.0.1:" + gateway.getAddress().getPort();

      assertThat(CommandRun.of("", "infer --model none hello --url", url, "--key", key).failed())
          .contains("model-not-found", "mandala model list");
    } finally {
      gateway.stop(0);
    }
  }
}
