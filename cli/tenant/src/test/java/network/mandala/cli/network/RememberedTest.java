package network.mandala.cli.network;

import static network.mandala.cli.network.Offerings.peer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.network.buyer.Experience;
import network.mandala.p2p.Peer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the configuration folder keeps about the network. */
class RememberedTest {
  private static final String DIALED = "/dns4/peer.test/tcp/4001";

  @TempDir Path folder;

  @Test
  void namedPeersComeAloneAndRememberedOnesBeforeMdns() {
    assertThat(Route.choose(List.of("a"), List.of("b")))
        .extracting(Route::addresses)
        .containsExactly(List.of("a"));
    assertThat(Route.choose(List.of(), List.of("b")))
        .extracting(Route::isMdns)
        .containsExactly(false, true);
    assertThat(Route.choose(List.of(), List.of())).extracting(Route::isMdns).containsExactly(true);
  }

  @Test
  void onlyTcpAddressesOfPeersInGoodStandingAreKept() {
    var peers = new RememberedPeers(folder);

    peers.save(
        List.of(DIALED),
        List.of(
            new Peer(
                peer(1),
                List.of("/ip4/192.0.2.1/udp/1/quic-v1", "/ip4/192.0.2.1/tcp/1"),
                Set.of("t"),
                0),
            new Peer(peer(2), List.of("/ip4/192.0.2.2/tcp/1"), Set.of("t"), -5),
            new Peer(peer(3), List.of("/ip4/192.0.2.3/tcp/1"), Set.of(), 0)));

    assertThat(peers.load()).containsExactly(DIALED, "/ip4/192.0.2.1/tcp/1/p2p/" + peer(1));
  }

  @Test
  void aDamagedListOfPeersIsReplaced() throws IOException {
    Files.writeString(folder.resolve("peers.json"), "{\"addresses\": [");
    var peers = new RememberedPeers(folder);

    assertThat(peers.load()).isEmpty();
    peers.save(List.of(DIALED), List.of());
    assertThat(peers.load()).containsExactly(DIALED);
  }

  @Test
  void aFullHistoryForgetsTheProviderThatWasUsedLongestAgo() throws IOException {
    var others =
        IntStream.range(2, PurchaseHistory.MAX_PROVIDERS)
            .mapToObj("\"other%d\": {}"::formatted)
            .collect(Collectors.joining(","));
    Files.writeString(
        folder.resolve("purchases.json"),
        "{\"providers\": {\"%s\": {\"completed\": 4}, \"%s\": {\"completed\": 1}, %s}}"
            .formatted(peer(1), peer(2), others));
    var history = new PurchaseHistory(folder);

    history.addFailed(peer(1));
    history.addCompleted(peer(3));

    assertThat(List.of(peer(1), peer(2), peer(3)))
        .map(history.load())
        .containsExactly(new Experience(4, 1), Experience.NONE, new Experience(1, 0));
  }

  @Test
  void aDamagedHistoryIsNotIgnored() throws IOException {
    Files.writeString(
        folder.resolve("purchases.json"), "{\"providers\": {\"a\": {\"failed\": -1}}}");

    assertThatThrownBy(new PurchaseHistory(folder)::load)
        .hasMessageContaining("purchases.json is damaged: remove it");
  }
}
