package network.mandala.ledger.journal;

import java.util.regex.Pattern;

/**
 * How much of a balance is to leave its project.
 *
 * @param satoshis null: all that the source allows
 */
public record Portion(Long satoshis, Source source) {
  private static final Pattern KEY = Pattern.compile("[\\x21-\\x7e]{1,100}");

  /** Which part of the balance may be taken. */
  public enum Source {
    /** Only what was paid for. */
    PAID,
    /** Also welcome credit, vouchers and adjustments. Only the provider may choose it. */
    PAID_AND_GRANTED
  }

  public Portion {
    if (satoshis != null && satoshis < 1) {
      throw new MoveRefused("the amount must be at least 1 satoshi, and is " + satoshis);
    }
  }

  /** Refuses an idempotency key that leaves no room for the prefixes of its entries. */
  public static void checkKey(String key) {
    if (!KEY.matcher(key).matches()) {
      throw new MoveRefused(
          "the idempotency key must be 1 to 100 printable ASCII characters without spaces");
    }
  }
}
