package network.mandala.bridge.testing;

import java.time.Duration;
import java.util.List;
import network.mandala.runtime.http.HttpSettings;

/** The bridge's HTTP settings, on loopback and without a drain period. */
public final class BridgeHttp {
  private BridgeHttp() {}

  public static HttpSettings settings(int port) {
    return new HttpSettings(
        "127.0.0.1",
        port,
        (1 << 20) + (1 << 16),
        1 << 20,
        4096,
        Duration.ofSeconds(20),
        Duration.ofSeconds(10),
        Duration.ofSeconds(60),
        Duration.ofMinutes(3),
        List.of(),
        true,
        Duration.ZERO,
        Duration.ofSeconds(25));
  }
}
