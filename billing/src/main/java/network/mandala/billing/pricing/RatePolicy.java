package network.mandala.billing.pricing;

import java.time.Duration;
import java.time.Instant;
import network.mandala.accounting.price.ExchangeRate;

/** Decides whether prices follow a fetched rate. Pure. */
final class RatePolicy {
  /** Smaller moves make no new price list, which is kept forever. */
  private static final int LEAST_CHANGE_PERCENT = 2;

  private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

  private RatePolicy() {}

  /**
   * The rate of an earlier list if it goes back to today's configuration, else the configured one.
   * So a restart keeps a fetched rate, and a changed configuration overrules it.
   *
   * @param earlier null if there is none
   */
  static ExchangeRate continued(CurrencySettings settings, ExchangeRate earlier) {
    var configured = settings.configured();
    return settings.url() != null
            && earlier != null
            && earlier.equals(configured.movedTo(earlier.satoshisPerUnit()))
        ? earlier
        : configured;
  }

  /**
   * @param dayAgo bounds the change, so that many small steps cannot add up to a large one
   * @throws RateRefused if prices must not follow it
   */
  static ExchangeRate next(
      CurrencySettings settings,
      ExchangeRate current,
      ExchangeRate dayAgo,
      FetchedRate fetched,
      Instant now) {
    if (!fetched.rate().code().equals(current.code())) {
      throw new RateRefused(
          RateRefused.Why.INVALID,
          "the rate is in %s, but prices.currency.code is %s"
              .formatted(fetched.rate().code(), current.code()));
    }
    if (fetched.time().isBefore(now.minus(settings.maxAge()))
        || fetched.time().isAfter(now.plus(CLOCK_SKEW))) {
      throw new RateRefused(RateRefused.Why.STALE, "the rate is of " + fetched.time());
    }
    long satoshis = fetched.rate().satoshisPerUnit();
    if (differs(satoshis, dayAgo.satoshisPerUnit(), settings.maxChangePercent())) {
      throw new RateRefused(
          RateRefused.Why.WILD,
          "%d satoshis per %s is over %d%% from the %d of a day ago. If it is true, set prices.currency.rate to today's price"
              .formatted(
                  satoshis, current.code(), settings.maxChangePercent(), dayAgo.satoshisPerUnit()));
    }
    return differs(satoshis, current.satoshisPerUnit(), LEAST_CHANGE_PERCENT)
        ? current.movedTo(satoshis)
        : current;
  }

  /** Whether the larger exceeds the smaller by more than this. */
  private static boolean differs(long one, long other, int percent) {
    return Math.abs(one - other) * 100 > Math.min(one, other) * percent;
  }
}
