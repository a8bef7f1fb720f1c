package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Pod;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.build.ProviderFault;

/** Tells billing which build pods failed through the provider's fault. Thread-safe. */
final class FreeBuildMetrics {

  /** A drained pod is gone before the next scrape. */
  private static final Duration REMEMBERED = Duration.ofMinutes(15);

  private record Attempt(Instant started, Instant seen) {}

  private final Map<Labels, Attempt> attempts = new ConcurrentHashMap<>();
  private final Clock clock;

  FreeBuildMetrics(Clock clock) {
    this.clock = clock;
  }

  void observe(Pod pod) {
    var metadata = pod.getMetadata();
    if (PodLabels.COMPONENT_BUILD.equals(metadata.getLabels().get(LabelKeys.COMPONENT))
        && ProviderFault.hasEnded(pod)
        && pod.getStatus().getStartTime() != null) {
      forgetOld();
      attempts.put(
          Labels.of("namespace", metadata.getNamespace(), "object_name", metadata.getName()),
          new Attempt(Instant.parse(pod.getStatus().getStartTime()), clock.instant()));
    }
  }

  /** The cached pods include those that failed while no operator was running. */
  MultiCollector collector(Supplier<Stream<Pod>> cached) {
    return () -> {
      cached.get().forEach(this::observe);
      forgetOld();
      var series =
          GaugeSnapshot.builder()
              .name("mandala_free_build_start_seconds")
              .help("When each build pod started that failed through the provider's fault");
      attempts.forEach(
          (labels, attempt) ->
              series.dataPoint(
                  GaugeDataPointSnapshot.builder()
                      .labels(labels)
                      .value((double) attempt.started().getEpochSecond())
                      .build()));
      return MetricSnapshots.of(series.build());
    };
  }

  private void forgetOld() {
    var oldest = clock.instant().minus(REMEMBERED);
    attempts.values().removeIf(attempt -> attempt.seen().isBefore(oldest));
  }
}
