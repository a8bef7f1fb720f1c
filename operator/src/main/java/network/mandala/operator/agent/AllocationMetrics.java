package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.kubernetes.LostNodes;
import network.mandala.operator.telemetry.VolumeCapacities;

/**
 * Metrics for billing on what tenants reserve: volume sizes, and the devices and confidential VMs
 * of running pods. Only these series have object names as labels; billing needs them.
 *
 * <p>kube-state-metrics would count the GPUs of pending pods. By default, billing charges volumes
 * by their claimed size, because many kinds, such as K3s' local-path, report no usage.
 */
final class AllocationMetrics implements MultiCollector {

  private static final String RUNNING = "Running";

  private final Supplier<Stream<PersistentVolumeClaim>> claims;
  private final Supplier<Stream<Pod>> pods;
  private final String teeRuntimeClass;

  /**
   * @param teeRuntimeClass RuntimeClass of confidential VMs; empty: there are none
   */
  AllocationMetrics(
      Supplier<Stream<PersistentVolumeClaim>> claims,
      Supplier<Stream<Pod>> pods,
      String teeRuntimeClass) {
    this.claims = claims;
    this.pods = pods;
    this.teeRuntimeClass = teeRuntimeClass;
  }

  @Override
  public MetricSnapshots collect() {
    var volumes =
        GaugeSnapshot.builder()
            .name("mandala_volume_requested_bytes")
            .help("Requested size of a tenant's volume");
    var capacities =
        GaugeSnapshot.builder()
            .name("mandala_volume_capacity_bytes")
            .help("Provisioned size of a tenant's volume");
    for (var claim : claims.get().toList()) {
      var size = sizeOf(claim);
      if (size != null) {
        var labels =
            Labels.of(
                "namespace",
                claim.getMetadata().getNamespace(),
                "persistentvolumeclaim",
                claim.getMetadata().getName());
        volumes.dataPoint(point(size.doubleValue(), labels));
        VolumeCapacities.findBytes(claim)
            .ifPresent(bytes -> capacities.dataPoint(point(bytes.doubleValue(), labels)));
      }
    }
    var devices =
        GaugeSnapshot.builder()
            .name("mandala_gpu_allocated")
            .help("Device units allocated to a tenant's running pod");
    var confidential =
        GaugeSnapshot.builder()
            .name("mandala_tee_allocated")
            .help("1 for each running pod of a tenant that is a confidential VM");
    for (var pod : pods.get().toList()) {
      if (pod.getStatus() == null
          || !RUNNING.equals(pod.getStatus().getPhase())
          || LostNodes.holds(pod)) {
        continue;
      }
      var namespace = pod.getMetadata().getNamespace();
      var name = pod.getMetadata().getName();
      devicesOf(pod)
          .forEach(
              (resource, units) ->
                  devices.dataPoint(
                      point(
                          units.doubleValue(),
                          Labels.of("namespace", namespace, "pod", name, "resource", resource))));
      if (!teeRuntimeClass.isEmpty()
          && teeRuntimeClass.equals(pod.getSpec().getRuntimeClassName())) {
        confidential.dataPoint(point(1, Labels.of("namespace", namespace, "pod", name)));
      }
    }
    return MetricSnapshots.of(
        volumes.build(), capacities.build(), devices.build(), confidential.build());
  }

  /** Null until the claim is bound, and while it awaits deletion. Growth counts once it is done. */
  private static BigDecimal sizeOf(PersistentVolumeClaim claim) {
    var status = claim.getStatus();
    if (status == null
        || !"Bound".equals(status.getPhase())
        || new AgentClaim(claim).keptUntil().isPresent()) {
      return null;
    }
    var size = claim.getSpec().getResources().getRequests().get("storage");
    return size == null
        ? null
        : size.getNumericalAmount()
            .min(status.getCapacity().getOrDefault("storage", size).getNumericalAmount());
  }

  /** Extended resources: those with a vendor prefix. */
  private static Map<String, BigDecimal> devicesOf(Pod pod) {
    var devices = new TreeMap<String, BigDecimal>();
    for (Container container : pod.getSpec().getContainers()) {
      if (container.getResources() == null || container.getResources().getLimits() == null) {
        continue;
      }
      for (Map.Entry<String, Quantity> limit : container.getResources().getLimits().entrySet()) {
        if (limit.getKey().contains("/")) {
          devices.merge(limit.getKey(), limit.getValue().getNumericalAmount(), BigDecimal::add);
        }
      }
    }
    devices.values().removeIf(units -> units.signum() == 0);
    return devices;
  }

  private static GaugeDataPointSnapshot point(double value, Labels labels) {
    return GaugeDataPointSnapshot.builder().value(value).labels(labels).build();
  }
}
