package network.mandala.network.buyer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import network.mandala.network.directory.Reputation;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BidTest {
  /** Price, round trip in milliseconds, payers, own completed jobs, own failed jobs. */
  private static Bid bid(String facts) {
    var n = Arrays.stream(facts.split(" ")).mapToInt(Integer::parseInt).toArray();
    return new Bid(
        PeerId.ofPublicKey("09".repeat(32)),
        facts,
        List.of(),
        new Quote(n[0], Terms.POSTPAID),
        Duration.ofMillis(n[1]),
        new Reputation(n[2], null),
        new Experience(n[3], n[4]));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the cheaper, 90 10 0 0 0, 100 10 0 0 0",
    "the nearer, 0 10 0 0 0, 0 200 0 0 0",
    "the one that others paid, 110 10 5 0 0, 100 10 0 0 0",
    "the one that has not failed, 150 10 0 0 0, 100 10 0 0 1",
    "own experience over any number of other payers, 100 10 0 3 0, 100 10 100000 0 0",
    "a stranger at less than half the price, 45 10 0 0 0, 100 10 100000 1000 0"
  })
  void prefers(String why, String better, String worse) {
    assertThat(Bid.ORDER.compare(bid(better), bid(worse))).as(why).isNegative();
  }
}
