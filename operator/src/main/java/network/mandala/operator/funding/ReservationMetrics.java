package network.mandala.operator.funding;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What tenants' pods reserve on their nodes, so that billing can charge the unused part. */
public final class ReservationMetrics implements MultiCollector {
  private static final Set<String> HOLDING = Set.of("Pending", "Running");

  private final Supplier<Stream<Pod>> pods;

  public ReservationMetrics(Supplier<Stream<Pod>> pods) {
    this.pods = pods;
  }

  @Override
  public MetricSnapshots collect() {
    var scheduled = new HashMap<Labels, Pod>();
    pods.get()
        .filter(ReservationMetrics::holdsCapacity)
        .forEach(
            pod ->
                scheduled.put(
                    Labels.of(
                        "namespace",
                        pod.getMetadata().getNamespace(),
                        "pod",
                        pod.getMetadata().getName()),
                    pod));
    var cpu =
        GaugeSnapshot.builder()
            .name("mandala_cpu_requested_millicores")
            .help("CPU that a tenant's scheduled pod requests");
    var memory =
        GaugeSnapshot.builder()
            .name("mandala_memory_requested_bytes")
            .help("Memory that a tenant's scheduled pod requests");
    scheduled.forEach(
        (labels, pod) -> {
          cpu.dataPoint(point(labels, requested(pod, "cpu").movePointRight(3)));
          memory.dataPoint(point(labels, requested(pod, "memory")));
        });
    return MetricSnapshots.of(cpu.build(), memory.build());
  }

  /** A pod that is still starting keeps others off its node, too. */
  private static boolean holdsCapacity(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getNodeName() != null
        && pod.getStatus() != null
        && HOLDING.contains(String.valueOf(pod.getStatus().getPhase()));
  }

  private static BigDecimal requested(Pod pod, String resource) {
    return pod.getSpec().getContainers().stream()
        .map(Container::getResources)
        .filter(resources -> resources != null && resources.getRequests() != null)
        .map(resources -> resources.getRequests().get(resource))
        .filter(Objects::nonNull)
        .map(Quantity::getNumericalAmount)
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static GaugeSnapshot.GaugeDataPointSnapshot point(Labels labels, BigDecimal value) {
    return GaugeSnapshot.GaugeDataPointSnapshot.builder()
        .labels(labels)
        .value(value.doubleValue())
        .build();
  }
}
