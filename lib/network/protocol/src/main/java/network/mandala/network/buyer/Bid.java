package network.mandala.network.buyer;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import network.mandala.network.directory.Reputation;
import network.mandala.network.job.Quote;
import network.mandala.p2p.PeerId;

/**
 * A claim, with what the buyer knows about its author.
 *
 * @param name the provider's own word, without control characters
 * @param roundTrip measured by the buyer
 */
public record Bid(
    PeerId provider,
    String name,
    List<String> addresses,
    Quote quote,
    Duration roundTrip,
    Reputation reputation,
    Experience experience) {
  private static final int MAX_COUNTED_PAYERS = 10;
  private static final double JOBS_PER_PAYER = 0.2;
  private static final int WEIGHT_OF_FAILURE = 2;

  /** The best first. */
  public static final Comparator<Bid> ORDER = Comparator.comparingDouble(Bid::expectedCost);

  /**
   * The chance of a good result: one half for a stranger. Other payers can be faked, so all of them
   * together count as two jobs of one's own.
   */
  double reliability() {
    double good =
        1
            + experience.completed()
            + JOBS_PER_PAYER * Math.min(reputation.payers(), MAX_COUNTED_PAYERS);
    return good / (good + 1 + (double) WEIGHT_OF_FAILURE * experience.failed());
  }

  /** Ten milliseconds of distance count as one percent of the price. Free bids differ too. */
  double expectedCost() {
    return (quote.satoshis() + 1) * (1 + roundTrip.toNanos() / 1e9) / reliability();
  }
}
