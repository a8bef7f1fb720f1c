package network.mandala.network.buyer;

import network.mandala.network.message.Receipt;

/**
 * A job whose output matches its provider's signed receipt.
 *
 * @param costSatoshis at most the bid's price
 * @param acknowledged whether the provider confirmed that it has the buyer's acknowledgment
 */
public record Purchase(
    Bid bid, String output, Receipt receipt, long costSatoshis, boolean acknowledged) {
  @Override
  public String toString() {
    return "Purchase[" + receipt.id() + "]";
  }
}
