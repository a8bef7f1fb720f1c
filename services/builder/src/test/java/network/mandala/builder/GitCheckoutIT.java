package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import network.mandala.registry.artifact.Limits;
import org.junit.jupiter.api.Test;

class GitCheckoutIT {
  @Test
  void aRefusedTokenIsExplained() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(403, -1);
          }
        });
    server.start();
    try {
      var url = "http://127.0.0.1:%d/shop.git".formatted(server.getAddress().getPort());

      assertThatThrownBy(new GitCheckout(url, "", "ada:wrong", Limits.DEFAULT)::find)
          .hasMessageContainingAll("refuses the token", "--git-token");
    } finally {
      server.stop(0);
    }
  }
}
