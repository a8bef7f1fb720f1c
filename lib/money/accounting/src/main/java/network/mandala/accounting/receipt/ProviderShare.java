package network.mandala.accounting.receipt;

/**
 * The provider's part of a price. It is rounded down, and the remainder is carried to the next call
 * that the project earns, so the sum is off by less than one satoshi.
 *
 * @param basisPoints 0 to 10,000
 * @param carryBefore ten-thousandths of a satoshi
 */
public record ProviderShare(int basisPoints, int carryBefore) {
  public static final int ALL = 10_000;

  public ProviderShare {
    if (basisPoints < 0 || basisPoints > ALL || carryBefore < 0 || carryBefore >= ALL) {
      throw new IllegalArgumentException(
          "a share has 0 to 10000 basis points and a carry of 0 to 9999, not %d and %d"
              .formatted(basisPoints, carryBefore));
    }
  }

  public long satoshisOf(long priceSatoshis) {
    return exact(priceSatoshis) / ALL;
  }

  public int carryAfter(long priceSatoshis) {
    return (int) (exact(priceSatoshis) % ALL);
  }

  private long exact(long priceSatoshis) {
    return Math.addExact(Math.multiplyExact(priceSatoshis, basisPoints), carryBefore);
  }
}
