package network.mandala.ledger.price;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.MeterItem;

/** The price lists: each is kept forever. */
public interface Prices {
  /**
   * The list in force.
   *
   * @throws NoPriceList before the first
   */
  PriceList at(Instant when);

  /** All, the oldest first. */
  List<PriceList> history();

  /**
   * Adds a list. The same prices as the newest add none, and the newest is returned: any number of
   * processes may publish at their start.
   *
   * @param effectiveFrom not before that of the newest list; windows that were charged already keep
   *     their price
   * @param reason for display
   * @throws IllegalArgumentException for a negative price, no prices, or a time before the newest's
   */
  default PriceList publish(
      Map<MeterItem, Millisatoshis> prices, Instant effectiveFrom, String reason) {
    return publish(prices, null, effectiveFrom, reason);
  }

  /**
   * The same with the rate that the prices were computed with. Another rate makes another list.
   *
   * @param rate null: there is no currency
   */
  PriceList publish(
      Map<MeterItem, Millisatoshis> prices,
      ExchangeRate rate,
      Instant effectiveFrom,
      String reason);
}
