package network.mandala.network.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import network.mandala.http.Json;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.api.Test;

class SightingsTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private Instant now = START;
  private final Sightings sightings = new Sightings(() -> now);

  @Test
  void theFirstSightingOutlastsLaterOnesAndARestart() {
    sightings.record(peer(0));
    now = now.plusSeconds(60);
    var restarted = new Sightings(() -> now);
    restarted.record(peer(0));

    restarted.addAll(sightings.snapshot());

    assertThat(Sightings.read(restarted.share(), now)).isEqualTo(Map.of(peer(0), START));
  }

  @Test
  void aFloodOfNewKeysStaysWithinTheLimitAndCostsNoProviderItsAge() {
    sightings.record(peer(0));
    now = now.plusSeconds(30);
    sightings.record(peer(0));

    IntStream.rangeClosed(1, 2 * Sightings.MAX_PROVIDERS).forEach(it -> sightings.record(peer(it)));

    assertThat(Sightings.read(sightings.share(), now))
        .hasSizeLessThanOrEqualTo(Sightings.MAX_PROVIDERS)
        .containsEntry(peer(0), START);
  }

  @Test
  void whatAWitnessCannotHaveSeenIsLeftOut() {
    var response = Json.object();
    response
        .putObject("first_seen")
        .put(peer(0).text(), START.getEpochSecond())
        .put(peer(1).text(), START.getEpochSecond() + 1)
        .put(peer(2).text(), -5)
        .put(peer(3).text(), "long ago")
        .put(peer(4).text(), 1e300)
        .put("no peer", 5);

    assertThat(Sightings.read(response, START)).containsOnlyKeys(peer(0));
  }

  private static PeerId peer(int number) {
    return PeerId.ofPublicKey("%064x".formatted(number));
  }
}
