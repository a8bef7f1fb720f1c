package network.mandala.inference;

import java.math.BigInteger;
import java.time.Duration;

/**
 * The price of a model.
 *
 * @param inputMillisatoshis per 1000 input tokens
 * @param outputMillisatoshis per 1000 output tokens
 * @param timeMillisatoshis per 1000 seconds; a started second counts in full
 */
public record Rates(long inputMillisatoshis, long outputMillisatoshis, long timeMillisatoshis) {
  public static final Rates FREE = new Rates(0, 0, 0);

  /** From millisatoshis per 1000 tokens. */
  public static Rates ofTokens(long input, long output) {
    return new Rates(input, output, 0);
  }

  /** From millisatoshis per token. */
  public static Rates perToken(long input, long output) {
    return ofTokens(input * 1000, output * 1000);
  }

  public static Rates perSecond(long millisatoshis) {
    return new Rates(0, 0, millisatoshis * 1000);
  }

  /**
   * The cost in millisatoshis, rounded up.
   *
   * @throws ArithmeticException if it overflows
   */
  public long cost(long inputTokens, long outputTokens, Duration time) {
    return perThousand(total(inputTokens, outputTokens, time)).longValueExact();
  }

  /** The cost in satoshis, rounded up and capped at the largest long. */
  public long satoshis(long inputTokens, long outputTokens, Duration time) {
    return perThousand(perThousand(total(inputTokens, outputTokens, time)))
        .min(BigInteger.valueOf(Long.MAX_VALUE))
        .longValueExact();
  }

  /** The satoshis to reserve: no call within these limits costs more. */
  public long maxSatoshis(int promptBytes, long maxTokens, Duration timeout) {
    return satoshis(TokenCounts.atMost(promptBytes), maxTokens, timeout);
  }

  private BigInteger total(long inputTokens, long outputTokens, Duration time) {
    return times(inputMillisatoshis, inputTokens)
        .add(times(outputMillisatoshis, outputTokens))
        .add(times(timeMillisatoshis, Math.ceilDiv(time.toMillis(), 1000L)));
  }

  private static BigInteger times(long price, long count) {
    return BigInteger.valueOf(price).multiply(BigInteger.valueOf(count));
  }

  private static BigInteger perThousand(BigInteger amount) {
    return amount.add(BigInteger.valueOf(999)).divide(BigInteger.valueOf(1000));
  }
}
