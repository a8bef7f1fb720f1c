package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.fixtures.Clocks;
import org.junit.jupiter.api.Test;

class FreeBuildMetricsTest {
  private Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final FreeBuildMetrics metrics = new FreeBuildMetrics(Clocks.of(() -> now));

  @Test
  void onlyBuildsThatFailedThroughTheProviderAreListed() {
    assertThat(
            scrape(
                pod("free", PodLabels.COMPONENT_BUILD, "NodeShutdown"),
                pod("own", PodLabels.COMPONENT_BUILD, "Evicted"),
                pod("database", PodLabels.COMPONENT_DATABASE, "NodeShutdown")))
        .containsExactly("ns/free 60.0");
  }

  @Test
  void aPodThatIsGoneStaysListedForSomeScrapes() {
    metrics.observe(pod("gone", PodLabels.COMPONENT_BUILD, "NodeShutdown"));

    now = now.plusSeconds(600);
    assertThat(scrape()).containsExactly("ns/gone 60.0");
    now = now.plusSeconds(600);
    assertThat(scrape()).isEmpty();
  }

  private List<String> scrape(Pod... cached) {
    var gauge = (GaugeSnapshot) metrics.collector(() -> Stream.of(cached)).collect().get(0);
    return gauge.getDataPoints().stream()
        .map(
            it ->
                "%s/%s %s"
                    .formatted(
                        it.getLabels().get("namespace"),
                        it.getLabels().get("object_name"),
                        it.getValue()))
        .toList();
  }

  private static Pod pod(String name, String component, String reason) {
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace("ns")
        .withName(name)
        .addToLabels(LabelKeys.COMPONENT, component)
        .endMetadata()
        .withNewStatus()
        .withPhase("Failed")
        .withReason(reason)
        .withMessage("Usage exceeds the limit.")
        .withStartTime("1970-01-01T00:01:00Z")
        .endStatus()
        .build();
  }
}
