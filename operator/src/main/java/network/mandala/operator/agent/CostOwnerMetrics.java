package network.mandala.operator.agent;

import static network.mandala.operator.reconcile.Labels.COMPONENT_PROGRAM;
import static network.mandala.operator.reconcile.Labels.label;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.accounting.cost.CostPart;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;

/**
 * Tells billing which agent each pod and claim belongs to, because the kubelets' series have only
 * their names. Finished pods count too: their usage is charged minutes later.
 */
record CostOwnerMetrics(Supplier<Stream<PersistentVolumeClaim>> claims, Supplier<Stream<Pod>> pods)
    implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    var owners =
        GaugeSnapshot.builder()
            .name("mandala_cost_owner")
            .help("1 for each pod and claim of a tenant, with its agent and its part of the bill");
    Stream.concat(
            pods.get().map(pod -> labels("pod", pod, partOf(pod))),
            claims.get().map(claim -> labels("claim", claim, partOf(claim))))
        .distinct()
        .forEach(
            labels ->
                owners.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(1).build()));
    return MetricSnapshots.of(owners.build());
  }

  private static CostPart partOf(Pod pod) {
    return switch (label(pod, LabelKeys.COMPONENT)) {
      case PodLabels.COMPONENT_BUILD -> CostPart.BUILDS;
      case PodLabels.COMPONENT_DATABASE, PodLabels.COMPONENT_DATABASE_JOB -> CostPart.DATABASES;
      case COMPONENT_PROGRAM -> CostPart.JOBS;
      default -> CostPart.PROGRAM;
    };
  }

  private static CostPart partOf(PersistentVolumeClaim claim) {
    return new AgentClaim(claim).holdsBackups() ? CostPart.BACKUPS : CostPart.DISKS;
  }

  /** These names differ from the labels that scrapes usually add, such as pod and component. */
  private static Labels labels(String kind, HasMetadata object, CostPart part) {
    return Labels.of(
        "namespace", object.getMetadata().getNamespace(),
        "object_kind", kind,
        "object_name", object.getMetadata().getName(),
        "cost_agent", label(object, LabelKeys.AGENT),
        "cost_part", part.text());
  }
}
