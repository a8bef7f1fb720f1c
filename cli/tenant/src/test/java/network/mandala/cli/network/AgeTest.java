package network.mandala.cli.network;

import static network.mandala.cli.network.Offerings.peer;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgeTest {
  private static final Instant NOW = Instant.parse("2026-01-31T00:00:00Z");

  @Test
  void theEarliestSightingCountsUnlessItIsTheProvidersOwnWord() {
    var testimonies =
        List.of(
            new Age.Testimony(peer(1), Map.of(peer(1), daysAgo(900))),
            new Age.Testimony(peer(2), Map.of(peer(1), daysAgo(20))),
            new Age.Testimony(peer(3), Map.of(peer(4), daysAgo(30))));

    assertThat(Age.of(peer(1), daysAgo(5), testimonies, NOW))
        .isEqualTo(new Age(daysAgo(20), Duration.ofDays(20), peer(2)));
    assertThat(Age.of(peer(1), daysAgo(25), testimonies, NOW))
        .isEqualTo(new Age(daysAgo(25), Duration.ofDays(25), null));
  }

  @Test
  void onlyAPeerThatIsNamedByItsIdIsAWitness() {
    var named =
        List.of(
            "/ip4/192.0.2.1/tcp/1", "/ip4/192.0.2.2/tcp/1/p2p/" + peer(2), "/dns/a/tcp/1/p2p/x");

    assertThat(Witnesses.among(named).addresses())
        .isEqualTo(Map.of(peer(2), "/ip4/192.0.2.2/tcp/1"));
  }

  private static Instant daysAgo(int days) {
    return NOW.minus(Duration.ofDays(days));
  }
}
