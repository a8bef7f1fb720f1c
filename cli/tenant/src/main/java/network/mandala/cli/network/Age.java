package network.mandala.cli.network;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.p2p.PeerId;

/**
 * For how long a provider's key is known to have existed. The provider has no say in it.
 *
 * @param witness who saw it first; null if that was the user
 */
public record Age(Instant firstSeen, Duration duration, PeerId witness) {
  /** When a peer that the user trusts first saw each provider. */
  record Testimony(PeerId witness, Map<PeerId, Instant> firstSeen) {}

  /** By the earliest sighting. What a witness says about itself does not count. */
  static Age of(PeerId provider, Instant ownSighting, List<Testimony> testimonies, Instant now) {
    var witnessed =
        testimonies.stream()
            .filter(it -> !it.witness().equals(provider) && it.firstSeen().containsKey(provider))
            .map(it -> since(it.firstSeen().get(provider), it.witness(), now));
    return Stream.concat(Stream.of(since(ownSighting, null, now)), witnessed)
        .min(Comparator.comparing(Age::firstSeen))
        .orElseThrow();
  }

  private static Age since(Instant firstSeen, PeerId witness, Instant now) {
    return new Age(
        firstSeen,
        firstSeen.isAfter(now) ? Duration.ZERO : Duration.between(firstSeen, now),
        witness);
  }
}
