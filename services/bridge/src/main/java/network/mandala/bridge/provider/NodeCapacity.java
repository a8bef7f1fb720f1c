package network.mandala.bridge.provider;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongBinaryOperator;

/** What a node has for pods, and what its pods request. */
public record NodeCapacity(
    String name, boolean ready, boolean schedulable, Amounts allocatable, Amounts requested) {
  /** Amounts of a node's resources. */
  public record Amounts(long cpuMillicores, long memoryBytes, long gpus, long pods) {
    static final Amounts NONE = new Amounts(0, 0, 0, 0);

    static Amounts of(Map<String, Quantity> quantities) {
      return new Amounts(
          sum(quantities, "cpu").movePointRight(3).longValue(),
              sum(quantities, "memory").longValue(),
          sum(quantities, ".+/gpu").longValue(), sum(quantities, "pods").longValue());
    }

    /** As the scheduler counts: init containers run one at a time, but sidecars stay. */
    static Amounts requestedBy(Pod pod) {
      var running =
          pod.getSpec().getContainers().stream()
              .map(Amounts::requestedBy)
              .reduce(NONE, Amounts::plus);
      var sidecars = NONE;
      var starting = NONE;
      for (var container : pod.getSpec().getInitContainers()) {
        if ("Always".equals(container.getRestartPolicy())) {
          sidecars = sidecars.plus(requestedBy(container));
        } else {
          starting = starting.with(sidecars.plus(requestedBy(container)), Math::max);
        }
      }
      return running
          .plus(sidecars)
          .with(starting, Math::max)
          .plus(of(pod.getSpec().getOverhead()))
          .plus(new Amounts(0, 0, 0, 1));
    }

    private static Amounts requestedBy(Container container) {
      return container.getResources() == null ? NONE : of(container.getResources().getRequests());
    }

    Amounts plus(Amounts other) {
      return with(other, Long::sum);
    }

    private Amounts with(Amounts other, LongBinaryOperator both) {
      return new Amounts(
          both.applyAsLong(cpuMillicores, other.cpuMillicores),
          both.applyAsLong(memoryBytes, other.memoryBytes),
          both.applyAsLong(gpus, other.gpus),
          both.applyAsLong(pods, other.pods));
    }

    private static BigDecimal sum(Map<String, Quantity> quantities, String names) {
      return quantities.entrySet().stream()
          .filter(entry -> entry.getKey().matches(names))
          .map(entry -> entry.getValue().getNumericalAmount())
          .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
  }

  static NodeCapacity of(Node node, Amounts requested) {
    return new NodeCapacity(
        node.getMetadata().getName(),
        node.getStatus().getConditions().stream()
            .anyMatch(
                condition ->
                    condition.getType().equals("Ready") && condition.getStatus().equals("True")),
        !Objects.equals(node.getSpec().getUnschedulable(), true),
        Amounts.of(node.getStatus().getAllocatable()),
        requested);
  }
}
