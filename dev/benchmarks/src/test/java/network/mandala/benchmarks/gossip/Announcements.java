package network.mandala.benchmarks.gossip;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.job.Capacity;
import network.mandala.network.message.Announce;
import network.mandala.network.message.ExecutionManifest;
import network.mandala.p2p.PeerId;

/** What a worker announces. */
final class Announcements {
  private Announcements() {}

  static ObjectNode of(Ed25519PrivateKey key, String name) {
    var models = List.of("smollm2-135m");
    var capacity =
        new Capacity(
            models, 100, 0, true, 2048, List.of(), new Capacity.Load(1L << 30, 8L << 30, 5));
    return new Announce(
            PeerId.of(key.publicKey()),
            name,
            List.of("/ip4/127.0.0.1/tcp/4001"),
            models,
            100,
            0,
            true,
            Duration.ofHours(1),
            6)
        .toJson(capacity, ExecutionManifest.sign(models, Instant.now(), key));
  }
}
