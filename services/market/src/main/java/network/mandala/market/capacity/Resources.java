package network.mandala.market.capacity;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;

/** Amounts that the scheduler counts. */
public record Resources(long cpuMillicores, long memoryBytes, long gpus, long pods) {
  /** The only kind of GPU that agents can ask for. */
  public static final String GPU = "nvidia.com/gpu";

  static final Resources NONE = new Resources(0, 0, 0, 0);
  private static final Resources ONE_POD = new Resources(0, 0, 0, 1);

  /** Far above any node, and low enough that sums do not overflow. */
  private static final BigDecimal MAX_AMOUNT = BigDecimal.valueOf(1L << 46);

  /**
   * @param amounts null for none
   */
  static Resources of(Map<String, Quantity> amounts) {
    return amounts == null
        ? NONE
        : new Resources(
            amount(amounts.get("cpu"), 1000),
            amount(amounts.get("memory"), 1),
            amount(amounts.get(GPU), 1),
            amount(amounts.get("pods"), 1));
  }

  private static long amount(Quantity quantity, int partsPerUnit) {
    return quantity == null
        ? 0
        : quantity
            .getNumericalAmount()
            .multiply(BigDecimal.valueOf(partsPerUnit))
            .min(MAX_AMOUNT)
            .setScale(0, RoundingMode.CEILING)
            .longValue();
  }

  /** Init containers run one by one, beside the sidecars that have started before them. */
  static Resources requestedBy(PodSpec pod) {
    var running = NONE;
    var peak = NONE;
    for (var container : pod.getInitContainers()) {
      var during = running.plus(requests(container.getResources()));
      peak = peak.max(during);
      if ("Always".equals(container.getRestartPolicy())) {
        running = during;
      }
    }
    for (var container : pod.getContainers()) {
      running = running.plus(requests(container.getResources()));
    }
    return running
        .max(peak)
        .max(requests(pod.getResources()))
        .plus(of(pod.getOverhead()))
        .plus(ONE_POD);
  }

  private static Resources requests(ResourceRequirements resources) {
    return resources == null ? NONE : of(resources.getRequests());
  }

  Resources plus(Resources other) {
    return new Resources(
        cpuMillicores + other.cpuMillicores,
        memoryBytes + other.memoryBytes,
        gpus + other.gpus,
        pods + other.pods);
  }

  /** Never below zero. */
  Resources minus(Resources other) {
    return NONE.max(
        new Resources(
            cpuMillicores - other.cpuMillicores,
            memoryBytes - other.memoryBytes,
            gpus - other.gpus,
            pods - other.pods));
  }

  private Resources max(Resources other) {
    return new Resources(
        Math.max(cpuMillicores, other.cpuMillicores),
        Math.max(memoryBytes, other.memoryBytes),
        Math.max(gpus, other.gpus),
        Math.max(pods, other.pods));
  }
}
