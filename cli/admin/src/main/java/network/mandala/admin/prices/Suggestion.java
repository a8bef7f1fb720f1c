package network.mandala.admin.prices;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;

/**
 * Prices at which a server earns its rent and a margin. Pure. Money is in the unit of the rent.
 *
 * @param occupancyPercent of what is for sale, how much tenants reserve on average
 * @param usagePercent of the CPU and memory that they reserve, how much they use
 */
record Suggestion(
    BigDecimal rentPerMonth,
    BigDecimal cores,
    BigDecimal memoryGib,
    BigDecimal diskGib,
    int occupancyPercent,
    int usagePercent,
    int marginPercent) {
  static final BigDecimal HOURS_PER_MONTH = BigDecimal.valueOf(730);
  private static final BigDecimal HALF = new BigDecimal("0.5");
  private static final MathContext EXACT = MathContext.DECIMAL64;

  /** Up, so that the rounded prices still earn the target. */
  private static final MathContext PRICE = new MathContext(3, RoundingMode.UP);

  /**
   * One resource of the server.
   *
   * @param kept for Kubernetes and Mandala
   * @param sharePercent of the income that it earns
   * @param paid how many units are paid for in full on average
   * @param price of a unit for an hour
   */
  record Part(
      String name,
      String unit,
      BigDecimal size,
      int kept,
      int sharePercent,
      BigDecimal paid,
      BigDecimal price) {
    BigDecimal unusedPrice() {
      return price.multiply(HALF);
    }
  }

  BigDecimal targetPerMonth() {
    return rentPerMonth.multiply(percent(100 + marginPercent));
  }

  BigDecimal targetPerHour() {
    return targetPerMonth().divide(HOURS_PER_MONTH, EXACT);
  }

  /** What a reserved unit pays, as a part of the full price: its unused part pays half. */
  BigDecimal paidShare() {
    return percent(usagePercent).add(percent(100 - usagePercent).multiply(HALF));
  }

  Part cpu() {
    return part("CPU", "cores", cores, 1, 50, paidShare());
  }

  Part memory() {
    return part("memory", "GiB", memoryGib, 3, 40, paidShare());
  }

  Part disk() {
    return part("disk", "GiB", diskGib, 30, 10, BigDecimal.ONE);
  }

  List<Part> parts() {
    return List.of(cpu(), memory(), disk());
  }

  /** At the expected occupancy, with the rounded prices. */
  BigDecimal incomePerMonth() {
    return parts().stream()
        .map(part -> part.paid().multiply(part.price()))
        .reduce(BigDecimal.ZERO, BigDecimal::add)
        .multiply(HOURS_PER_MONTH);
  }

  /** The occupancy at which the income equals the rent. */
  int breakEvenPercent() {
    return rentPerMonth
        .multiply(BigDecimal.valueOf(occupancyPercent))
        .divide(incomePerMonth(), 0, RoundingMode.UP)
        .intValueExact();
  }

  private Part part(
      String name, String unit, BigDecimal size, int kept, int sharePercent, BigDecimal paidShare) {
    var forSale = size.subtract(BigDecimal.valueOf(kept));
    if (forSale.signum() <= 0) {
      throw new IllegalArgumentException(
          "The server has no %s to sell: Kubernetes and Mandala are assumed to take %d of its %s"
              .formatted(name, kept, unit));
    }
    var paid = forSale.multiply(percent(occupancyPercent)).multiply(paidShare);
    return new Part(
        name,
        unit,
        size,
        kept,
        sharePercent,
        paid,
        targetPerHour().multiply(percent(sharePercent)).divide(paid, PRICE));
  }

  private static BigDecimal percent(int percent) {
    return BigDecimal.valueOf(percent, 2);
  }
}
