package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.ObjectAnnotations;
import org.junit.jupiter.api.Test;

class AllocationMetricsTest {

  @Test
  void aDeadNodesGpusAreNotCharged() {
    var stranded = pod("stranded", "Running", "kata-cc-tdx", "nvidia.com/gpu", "1");
    var loading = pod("loading", "Running", "", "nvidia.com/gpu", "1");
    Map.of(stranded, "True", loading, "False")
        .forEach(
            (pod, containers) ->
                pod.getStatus()
                    .setConditions(
                        List.of(
                            new PodConditionBuilder().withType("Ready").withStatus("False").build(),
                            new PodConditionBuilder()
                                .withType("ContainersReady")
                                .withStatus(containers)
                                .build())));

    assertThat(series(Stream.empty(), Stream.of(stranded, loading)))
        .singleElement()
        .asString()
        .contains("loading");
  }

  @Test
  void neitherRemovedDataNorUnfinishedGrowthIsCharged() {
    var removed = claim("removed", "Bound", "1Gi");
    removed
        .getMetadata()
        .setAnnotations(Map.of(ObjectAnnotations.KEPT_UNTIL, "2026-01-01T00:00:00Z"));
    var growing = claim("growing", "Bound", "2k");
    growing.getStatus().setCapacity(Map.of("storage", Quantity.parse("1k")));

    assertThat(series(Stream.of(removed, growing), Stream.empty()))
        .allSatisfy(line -> assertThat(line).contains("growing").endsWith(" 1000.0"))
        .hasSize(2);
  }

  @Test
  void aVolumeHasTheCapacityThatWasProvisionedUnlessItIsAFolder() {
    var roundedUp = claim("rounded-up", "Bound", "1k");
    roundedUp.getStatus().setCapacity(Map.of("storage", Quantity.parse("10k")));
    var folder = claim("folder", "Bound", "1k");
    folder.getStatus().setCapacity(Map.of("storage", Quantity.parse("1k")));
    folder
        .getMetadata()
        .setAnnotations(
            Map.of("volume.kubernetes.io/storage-provisioner", "rancher.io/local-path"));

    assertThat(series(Stream.of(roundedUp, folder), Stream.empty()))
        .filteredOn(line -> line.startsWith("mandala_volume_capacity_bytes"))
        .singleElement()
        .asString()
        .endsWith("\"rounded-up\"} 10000.0");
  }

  @Test
  void sayWhatBoundVolumesAndRunningPodsHave() {
    var series =
        series(
            Stream.of(claim("data", "Bound", "1Gi"), claim("waits", "Pending", "2Gi")),
            Stream.of(
                pod("busy", "Running", "", "nvidia.com/gpu", "2"),
                pod("plain", "Running", "", "cpu", "1"),
                pod("waits", "Pending", "kata-cc-tdx", "nvidia.com/gpu", "1"),
                pod("over", "Succeeded", "kata-cc-tdx", "nvidia.com/gpu", "1"),
                pod("sealed", "Running", "kata-cc-tdx", "memory", "1Gi")));

    assertThat(series)
        .containsExactlyInAnyOrder(
            "mandala_volume_requested_bytes{namespace=\"ns\",persistentvolumeclaim=\"data\"} 1.073741824E9",
            "mandala_gpu_allocated{namespace=\"ns\",pod=\"busy\",resource=\"nvidia.com/gpu\"} 2.0",
            "mandala_tee_allocated{namespace=\"ns\",pod=\"sealed\"} 1.0");
  }

  @Test
  void areEmptyBeforeThereIsAnything() {
    assertThat(series(Stream.empty(), Stream.empty())).isEmpty();
  }

  private static List<String> series(Stream<PersistentVolumeClaim> claims, Stream<Pod> pods) {
    var claimList = claims.toList();
    var podList = pods.toList();
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry
        .getPrometheusRegistry()
        .register(new AllocationMetrics(claimList::stream, podList::stream, "kata-cc-tdx"));
    return registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
  }

  private static PersistentVolumeClaim claim(String name, String phase, String size) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("ns")
        .endMetadata()
        .withNewSpec()
        .withNewResources()
        .addToRequests("storage", Quantity.parse(size))
        .endResources()
        .endSpec()
        .withNewStatus()
        .withPhase(phase)
        .endStatus()
        .build();
  }

  private static Pod pod(
      String name, String phase, String runtimeClass, String resource, String amount) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("ns")
        .endMetadata()
        .withNewSpec()
        .withRuntimeClassName(runtimeClass.isEmpty() ? null : runtimeClass)
        .addNewContainer()
        .withNewResources()
        .addToLimits(resource, Quantity.parse(amount))
        .endResources()
        .endContainer()
        .endSpec()
        .withNewStatus()
        .withPhase(phase)
        .endStatus()
        .build();
  }
}
