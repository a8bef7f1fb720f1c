package network.mandala.inference;

/** Token counts of a text that no tokenizer has seen yet. */
public final class TokenCounts {
  /** Tokens that a tokenizer may add to a text, such as start and end markers. */
  private static final int SPECIAL_TOKENS = 16;

  private static final int TYPICAL_CHARS_PER_TOKEN = 4;
  private static final int MAX_AVERAGE_BYTES_PER_TOKEN = 16;

  private TokenCounts() {}

  /** The upper bound, for reserving funds: every token covers at least one byte. */
  public static long atMost(int bytes) {
    return (long) bytes + SPECIAL_TOKENS;
  }

  /** The lower bound, for rejecting prompts that cannot fit the context window. */
  public static int atLeast(int bytes) {
    return Math.max(1, bytes / MAX_AVERAGE_BYTES_PER_TOKEN);
  }

  /** The count to charge when the Runner reports none. */
  public static int estimate(String text) {
    return Math.max(1, Math.ceilDiv(text.length(), TYPICAL_CHARS_PER_TOKEN));
  }
}
