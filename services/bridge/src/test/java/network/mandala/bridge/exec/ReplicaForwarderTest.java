package network.mandala.bridge.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.bridge.session.SignedTokens;
import org.junit.jupiter.api.Test;

class ReplicaForwarderTest {
  @Test
  void anotherPodAtAReplicasAddressSetsNoContentTypeAndItsErrorIsBounded() throws IOException {
    var page = new byte[1 << 20];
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

      assertThat(reply.body().length).isLessThan(page.length);
      assertThat(reply.headers()).isEmpty();
      assertThat(replyToInput.body().length).isLessThan(page.length);
    } finally {
      stranger.stop(0);
    }
  }
}
