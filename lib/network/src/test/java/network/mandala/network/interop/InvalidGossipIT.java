package network.mandala.network.interop;

import static network.mandala.network.message.MessageType.ANNOUNCE;
import static network.mandala.network.message.MessageType.JOB_CLAIM;
import static network.mandala.network.message.MessageType.RECEIPT;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.mandala.network.message.InvalidMessage.Reason;
import network.mandala.network.message.Receipt;
import network.mandala.p2p.Peer;
import network.mandala.p2p.testing.Hosts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a peer on js-libp2p must not send is dropped, counted, and lowers its score. */
class InvalidGossipIT {
  private Provider provider;
  private JsPeer js;

  @Test
  void eachInvalidMessageLowersTheSendersScore(@TempDir Path folder) throws IOException {
    try (var hosts = new Hosts(folder);
        var started = Provider.start("ours", hosts.aHost());
        var sender = new JsPeer()) {
      provider = started;
      js = sender;
      js.join(provider.id(), provider.address());
      var other = hosts.aHost().start().id();
      var receipt = js.sign(RECEIPT, Bodies.receipt("job", Receipt.hashOf("x")));

      assertPunished(Reason.FORGED, () -> js.publish(RECEIPT, receipt.put("latency_ms", 1)));
      assertPunished(Reason.FORGED, () -> js.publish(JOB_CLAIM, Bodies.claim("job", other)));
      assertPunished(
          Reason.FORGED,
          () ->
              js.impersonate(
                  other, ANNOUNCE, Bodies.announce(other).put("type", "announce"), provider.id()));
      assertPunished(Reason.MALFORMED, () -> js.publishText(ANNOUNCE, "[".repeat(10_000)));
      assertPunished(
          Reason.EXPIRED,
          () ->
              js.publish(JOB_CLAIM, Bodies.claim("job", js.id()).put("timestamp", 1_700_000_000)));
      assertPunished(Reason.OVERSIZED, () -> js.publishText(ANNOUNCE, "x".repeat(70_000)));

      assertThat(provider.heard()).allMatch(message -> message.author().equals(provider.id()));
    }
  }

  private void assertPunished(Reason reason, Runnable send) {
    long dropped = dropped(reason);
    double score = score();

    send.run();

    eventually()
        .alias(reason.word())
        .until(() -> dropped(reason) == dropped + 1 && score() < score - 10);
  }

  private long dropped(Reason reason) {
    return provider.peer().gossip().counts().dropped().get(reason);
  }

  private double score() {
    return provider.peer().host().peers().stream()
        .filter(peer -> peer.id().equals(js.id()))
        .mapToDouble(Peer::score)
        .sum();
  }
}
