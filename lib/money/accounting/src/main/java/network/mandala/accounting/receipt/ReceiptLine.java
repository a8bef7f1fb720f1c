package network.mandala.accounting.receipt;

import network.mandala.accounting.money.AmountOutOfRange;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.Cost;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Reading;

/**
 * What one item cost in a window: {@code (quantity x price + carryBefore) / divisor}.
 *
 * @param quantity in quanta of its meter
 * @param price millisatoshis per price unit
 * @param priceVersion which price list said so
 * @param carryBefore what the item's last charge in this project left, in millisatoshis divided by
 *     the meter's divisor
 * @param amount whole millisatoshis
 * @param carryAfter what is left for the next
 * @param evidence where the quantity comes from; empty if nobody said
 */
public record ReceiptLine(
    MeterItem item,
    long quantity,
    Millisatoshis price,
    long priceVersion,
    long carryBefore,
    Millisatoshis amount,
    long carryAfter,
    String evidence) {
  /**
   * @throws AmountOutOfRange if it is more than a ledger can hold
   */
  public static ReceiptLine of(
      Reading reading, Millisatoshis price, long priceVersion, long carryBefore) {
    var cost = Cost.of(reading.item().meter(), reading.quantity(), price, carryBefore);
    return new ReceiptLine(
        reading.item(),
        reading.quantity(),
        price,
        priceVersion,
        carryBefore,
        cost.amount(),
        cost.carry(),
        reading.evidence());
  }

  /** Adds the rate to the evidence, the one place where older verifiers accept something new. */
  public ReceiptLine withRate(ExchangeRate rate) {
    var members =
        "{\"currency\":\"" + rate.code() + "\",\"satoshisPerUnit\":" + rate.satoshisPerUnit();
    var rest =
        evidence.startsWith("{\"")
            ? "," + evidence.substring(1)
            : evidence.isEmpty() ? "}" : ",\"source\":" + evidence + "}";
    return new ReceiptLine(
        item, quantity, price, priceVersion, carryBefore, amount, carryAfter, members + rest);
  }
}
