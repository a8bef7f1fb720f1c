package network.mandala.market;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import network.mandala.network.LocalPeer;
import network.mandala.network.job.JobRefused;
import network.mandala.network.message.InvalidMessage;
import network.mandala.network.worker.Worker;

/** Exports what the peer and its worker count. */
final class NetworkMetrics {

  private NetworkMetrics() {}

  static void register(LocalPeer peer, Worker worker, MeterRegistry registry) {
    Gauge.builder("mandala.market.peers", () -> peer.host().peers().size()).register(registry);
    FunctionCounter.builder("mandala.market.claims", worker, it -> it.counts().claimed())
        .register(registry);
    for (var reason : JobRefused.Reason.values()) {
      FunctionCounter.builder(
              "mandala.market.refusals",
              worker,
              it -> it.counts().refused().getOrDefault(reason, 0L))
          .tag("reason", word(reason))
          .register(registry);
    }
    var gossip = peer.gossip();
    FunctionCounter.builder("mandala.market.messages", gossip, it -> it.counts().sent())
        .tag("direction", "sent")
        .register(registry);
    FunctionCounter.builder("mandala.market.messages", gossip, it -> it.counts().received())
        .tag("direction", "received")
        .register(registry);
    for (var reason : InvalidMessage.Reason.values()) {
      FunctionCounter.builder(
              "mandala.market.messages.dropped",
              gossip,
              it -> it.counts().dropped().getOrDefault(reason, 0L))
          .tag("reason", word(reason))
          .register(registry);
    }
  }

  private static String word(Enum<?> reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
