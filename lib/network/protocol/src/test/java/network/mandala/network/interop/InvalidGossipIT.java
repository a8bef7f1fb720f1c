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
import network.mandala.network.testing.Bodies;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.testing.Hosts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a peer on js-libp2p must not send is dropped, counted, and lowers its score. */
class InvalidGossipIT {
  private static final PeerId OTHER =
      PeerId.ofPublicKey("fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618");

  private Hosts hosts;
  private Provider provider;
  private JsPeer js;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    hosts = new Hosts(folder);
    provider = Provider.start("ours", hosts.aHost());
    js = new JsPeer();
    js.join(provider.id(), provider.address());
  }

  @AfterEach
  void stop() {
    try (var _ = hosts;
        var _ = js;
        var _ = provider) {
      // Closes those that have started.
    }
  }

  @Test
  void aChangedReceipt() {
    js.publish(
        RECEIPT, js.sign(RECEIPT, Bodies.receipt("job", Receipt.hashOf("x"))).put("latency_ms", 1));

    assertPunished(Reason.FORGED);
  }

  @Test
  void aClaimInAnotherPeersName() {
    js.publish(JOB_CLAIM, Bodies.claim("job", OTHER));

    assertPunished(Reason.FORGED);
  }

  @Test
  void aWrongGossipsubSignature() {
    js.impersonate(OTHER, ANNOUNCE, Bodies.announce(OTHER).put("type", "announce"), provider.id());

    assertPunished(Reason.FORGED);
  }

  @Test
  void deeplyNestedJson() {
    js.publishText(ANNOUNCE, "[".repeat(10_000));

    assertPunished(Reason.MALFORMED);
  }

  @Test
  void anOversizedFrame() {
    js.publishText(ANNOUNCE, "x".repeat(70_000));

    assertPunished(Reason.OVERSIZED);
  }

  private void assertPunished(Reason reason) {
    eventually()
        .untilAsserted(
            () -> {
              assertThat(provider.peer().gossip().counts().dropped().get(reason)).isPositive();
              assertThat(provider.peer().host().peers())
                  .singleElement()
                  .matches(peer -> peer.score() < 0);
            });
    assertThat(provider.heard()).allMatch(message -> message.author().equals(provider.id()));
  }
}
