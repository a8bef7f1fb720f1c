package network.mandala.pricing;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;

/**
 * What a pod is given, no more and no less.
 *
 * @param cpu processors, as in a pod's spec
 * @param memory bytes, as in a pod's spec
 * @param device the resource that GPUs are counted by, such as {@code nvidia.com/gpu}
 * @param devices how many of them
 */
public record PodShape(String cpu, String memory, String device, int devices) {

  private static final BigDecimal GIB = BigDecimal.valueOf(1L << 30);

  /** One without GPUs. */
  public PodShape(String cpu, String memory) {
    this(cpu, memory, "", 0);
  }

  List<Demand> times(int fewest, int most) {
    return Stream.of(
            demand(MeterItem.of(Meter.CPU), amount(cpu), fewest, most),
            demand(MeterItem.of(Meter.MEMORY), amount(memory).divide(GIB), fewest, most),
            demand(MeterItem.of(Meter.GPU, device), BigDecimal.valueOf(devices), fewest, most))
        .filter(demand -> !demand.isNone())
        .toList();
  }

  private static Demand demand(MeterItem item, BigDecimal each, int fewest, int most) {
    return new Demand(
        "pods",
        item,
        each.multiply(BigDecimal.valueOf(fewest)),
        each.multiply(BigDecimal.valueOf(most)));
  }

  private static BigDecimal amount(String quantity) {
    return Quantity.parse(quantity).getNumericalAmount();
  }
}
