package network.mandala.bridge.limit;

/**
 * Rate limits per replica.
 *
 * @param identity calls of one key
 * @param address calls from one address
 * @param handshake handshakes from one address
 */
public record LimitSettings(Rate identity, Rate address, Rate handshake) {
  /** No limits. */
  public static final LimitSettings NONE =
      new LimitSettings(Rate.UNLIMITED, Rate.UNLIMITED, Rate.UNLIMITED);
}
