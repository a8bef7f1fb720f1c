package network.mandala.gateway.metering;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.inference.Rates;
import network.mandala.ledger.price.NoPriceList;
import network.mandala.ledger.price.Prices;

/** Model prices from the ledger, cached for a few seconds. */
public final class PriceBook {
  private static final Duration CACHE_TTL = Duration.ofSeconds(5);

  private final Prices prices;
  private final Clock clock;
  private volatile Cached known;

  /** A null list means that everything is free. */
  private record Cached(PriceList list, Instant until) {}

  public PriceBook(Prices prices, Clock clock) {
    this.prices = prices;
    this.clock = clock;
  }

  /** Models without a price are free. */
  public Rates of(String model) {
    var list = list();
    if (list == null) {
      return Rates.FREE;
    }
    try {
      return Rates.ofTokens(
          price(list, MeterItem.of(Meter.TOKENS_IN, model)),
          price(list, MeterItem.of(Meter.TOKENS_OUT, model)));
    } catch (IllegalArgumentException e) {
      // The name is not valid in a price list, so use the default prices.
      return Rates.ofTokens(
          price(list, MeterItem.of(Meter.TOKENS_IN)), price(list, MeterItem.of(Meter.TOKENS_OUT)));
    }
  }

  private static long price(PriceList list, MeterItem item) {
    return list.priceOf(item).orElse(Millisatoshis.ZERO).value();
  }

  private PriceList list() {
    var now = clock.instant();
    var current = known;
    if (current == null || now.isAfter(current.until())) {
      current = new Cached(load(now), now.plus(CACHE_TTL));
      known = current;
    }
    return current.list();
  }

  private PriceList load(Instant now) {
    try {
      return prices.at(now);
    } catch (NoPriceList e) {
      return null;
    }
  }
}
