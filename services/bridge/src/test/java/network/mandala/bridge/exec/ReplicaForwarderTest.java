package network.mandala.bridge.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.bridge.session.SignedTokens;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaForwarderTest {
  @ParameterizedTest
  @ValueSource(ints = {10, 1 << 20})
  void anotherPodAtAReplicasAddressSetsNoContentTypeAndItsErrorIsBounded(int bytes)
      throws IOException {
    var page = new byte[bytes];
    var stranger = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    stranger.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("content-type", "text/html");
            exchange.sendResponseHeaders(404, page.length);
            exchange.getResponseBody().write(page);
          }
        });
    stranger.start();

    var tokens = new SignedTokens(SessionKeys.parse("ab".repeat(32)));
    var replica = "127.0.0.1:" + stranger.getAddress().getPort();

    try (var forwarder = new ReplicaForwarder(tokens, Clock.systemUTC(), 0)) {
      var reply = forwarder.get(replica, "/").orElseThrow();
      var replyToInput = forwarder.input(new CommandId("id", replica, "owner"), "/", new byte[0]);

      assertThat(reply.body()).hasSizeLessThanOrEqualTo(16 << 10);
      assertThat(reply.headers()).isEmpty();
      assertThat(replyToInput.body()).hasSizeLessThanOrEqualTo(16 << 10);
      assertThat(replyToInput.headers()).containsEntry("content-type", "application/json");
    } finally {
      stranger.stop(0);
    }
  }
}
