package network.mandala.network.job;

/**
 * The hardware that a job needs. Sizes are 0 if it needs none.
 *
 * @param gpuVendor null for any
 */
public record Requirements(double minVramGb, double minRamGb, String gpuVendor) {
  public static final Requirements NONE = new Requirements(0, 0, null);
}
