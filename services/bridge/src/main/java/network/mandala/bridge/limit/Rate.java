package network.mandala.bridge.limit;

/**
 * A rate limit.
 *
 * @param perSecond sustained rate; 0 is unlimited
 */
public record Rate(int perSecond, int burst) {
  public static final Rate UNLIMITED = new Rate(0, 1);

  public Rate {
    if (perSecond < 0 || burst < 1) {
      throw new IllegalArgumentException("a rate must be at least 0, and its burst at least 1");
    }
  }

  boolean unlimited() {
    return perSecond == 0;
  }
}
