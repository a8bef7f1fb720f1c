package network.mandala.gateway.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import network.mandala.identity.fedai.NostrEvent;
import network.mandala.identity.fedai.SchnorrPrivateKey;

/** Builds the Nostr event that announces capabilities. */
final class Capabilities {
  /** A replaceable event: relays keep the newest per key and name. */
  private static final int KIND = 30020;

  private static final String VERSION = "0.1";

  private Capabilities() {}

  /**
   * @param content the descriptor and manifest as JSON
   * @param life until the event expires
   */
  static NostrEvent event(
      String nodeId, SchnorrPrivateKey key, String content, Instant now, Duration life) {
    return NostrEvent.sign(
        key,
        now,
        KIND,
        List.of(
            List.of("d", nodeId),
            List.of("t", "CAPS"),
            List.of("v", VERSION),
            List.of("msg", UUID.randomUUID().toString()),
            List.of("exp", Long.toString(now.plus(life).getEpochSecond()))),
        content);
  }
}
