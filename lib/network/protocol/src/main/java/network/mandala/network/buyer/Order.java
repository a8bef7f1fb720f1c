package network.mandala.network.buyer;

import java.time.Duration;

/**
 * What a buyer wants.
 *
 * @param timeout for everything, from the offer to the receipt; at most a day
 */
public record Order(String model, String input, long maxSatoshis, int maxTokens, Duration timeout) {
  @Override
  public String toString() {
    return "Order[" + model + "]";
  }
}
