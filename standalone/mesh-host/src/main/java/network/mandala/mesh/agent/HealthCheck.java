package network.mandala.mesh.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.HttpHead;

/** Asks a program for {@code /health}. Only 200 is healthy. */
final class HealthCheck {
  private static final int TIMEOUT_MILLIS = 2_000;

  private HealthCheck() {}

  static boolean passes(Endpoint endpoint) {
    var request =
        "GET /health HTTP/1.1\r\nHost: %s:%d\r\nConnection: close\r\n\r\n"
            .formatted(endpoint.address(), endpoint.port());
    try (var socket = endpoint.connect()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      var answer = HttpHead.read(socket.getInputStream());
      return answer.isPresent() && answer.get().status() == 200;
    } catch (IOException _) {
      return false;
    }
  }
}
