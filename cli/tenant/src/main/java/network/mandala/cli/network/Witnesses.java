package network.mandala.cli.network;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.network.LocalPeer;
import network.mandala.network.directory.Sightings;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.query.FanOut;
import network.mandala.network.query.QueryClient;
import network.mandala.p2p.PeerId;

/**
 * The peers whose word on a provider's age counts: those that the user has named by their ID. Any
 * other connected peer may be the provider under a second key.
 *
 * @param addresses by peer
 */
record Witnesses(Map<PeerId, String> addresses) {
  private static final Pattern WITH_ID = Pattern.compile("(.+)/p2p/(\\w+)");
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * @param bootstrap multiaddrs
   */
  static Witnesses among(List<String> bootstrap) {
    var addresses = new HashMap<PeerId, String>();
    bootstrap.stream()
        .map(WITH_ID::matcher)
        .filter(Matcher::matches)
        .filter(address -> PeerId.isValid(address.group(2)))
        .forEach(address -> addresses.put(new PeerId(address.group(2)), address.group(1)));
    return new Witnesses(addresses);
  }

  /** The age of each provider, by the peer's own sightings and the witnesses that answer. */
  Map<PeerId, Age> ages(List<ProviderAnnouncement> providers, LocalPeer peer)
      throws InterruptedException {
    var now = peer.clock().instant();
    var testimonies =
        FanOut.ask(
            List.copyOf(addresses.keySet()),
            witness -> {
              var client = new QueryClient(peer.host(), witness, List.of(addresses.get(witness)));
              return new Age.Testimony(witness, Sightings.ask(client, now, TIMEOUT));
            });
    var own = peer.directory().sightings().snapshot();
    var ages = new HashMap<PeerId, Age>();
    for (var provider : providers) {
      var span = own.get(provider.author());
      var seen = span == null ? now : Instant.ofEpochSecond(span.firstSeconds());
      ages.put(provider.author(), Age.of(provider.author(), seen, testimonies, now));
    }
    return ages;
  }
}
