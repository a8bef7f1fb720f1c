package network.mandala.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.directory.Sightings;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.ProviderOffering;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.api.Test;

class ListingTest {
  private static final String ADDRESS = "/dns4/own.test/tcp/4001";
  private static final MarketConfig.Peering LISTING =
      new MarketConfig.Peering(Path.of("p2p"), List.of(), List.of(ADDRESS), List.of(), 50, true);

  @Test
  void onlyOtherProvidersWithAPlainHttpsBridgeAreListed() {
    var announced =
        List.of(
            announced(1, "https://own.test"),
            announced(2, "https://south.test:8443"),
            announced(3, "http://plain.test"),
            announced(4, "https://south.test@other.test"),
            announced(5, "https://other.test/path"),
            announced(6, null));

    var listing = Listing.of(peer(1), LISTING, announced, Map.of());

    assertThat(listing.providers())
        .map(Listing.Provider::bridgeUrl)
        .containsExactly("https://south.test:8443");
    assertThat(listing.addresses()).containsExactly(ADDRESS + "/p2p/" + peer(1));
  }

  @Test
  void aFloodOfNewKeysPushesNoOlderProviderOut() {
    var flood = IntStream.rangeClosed(2, 80).mapToObj(i -> announced(i, "https://a.test")).toList();

    var listing = Listing.of(peer(1), LISTING, flood, Map.of(peer(80), new Sightings.Span(1, 2)));

    assertThat(listing.providers()).hasSize(Listing.MAX_PROVIDERS);
    assertThat(listing.providers().getFirst().peerId()).isEqualTo(peer(80).text());
  }

  @Test
  void aProviderThatListsNoOthersStillLeadsIntoTheNetwork() {
    var silent =
        new MarketConfig.Peering(Path.of("p2p"), List.of(), List.of(ADDRESS), List.of(), 50, false);

    var listing = Listing.of(peer(1), silent, List.of(announced(2, "https://a.test")), Map.of());

    assertThat(listing.providers()).isEmpty();
    assertThat(listing.addresses()).hasSize(1);
  }

  private static PeerId peer(int number) {
    return PeerId.of(Ed25519PrivateKey.parse("%064x".formatted(number)).publicKey());
  }

  private static ProviderAnnouncement announced(int peer, String url) {
    var free = ProviderOffering.FreeCapacity.ofJobs(0);
    var offering = new ProviderOffering("a", null, url, null, List.of(), List.of(), "{}", free);
    return new ProviderAnnouncement(
        peer(peer), offering, Duration.ZERO, Instant.EPOCH, Instant.MAX, "{}");
  }
}
