package network.mandala.bridge.metric;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Request metrics; see docs/reference/metrics.md. */
public final class BridgeMetrics {
  private final MeterRegistry registry;
  private final Map<Answered, Timer> requests = new ConcurrentHashMap<>();
  private final Map<RejectionReason, Counter> refusals = new ConcurrentHashMap<>();
  private final Counter handshakes;
  private final DistributionSummary batches;

  private record Answered(String route, int status) {}

  public BridgeMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.handshakes = registry.counter("mandala.bridge.sessions");
    this.batches = registry.summary("mandala.bridge.replay.batch.requests");
    for (var reason : RejectionReason.values()) {
      refused(reason, 0);
    }
  }

  /** Metrics that are not exported. */
  public static BridgeMetrics unseen() {
    return new BridgeMetrics(new SimpleMeterRegistry());
  }

  /**
   * A request that came to a route.
   *
   * @param route the path template, which bounds the label's values
   */
  public void answered(String route, int status, Duration time) {
    requests
        .computeIfAbsent(
            new Answered(route, status),
            key ->
                Timer.builder("mandala.bridge.request.duration")
                    .tag("route", key.route())
                    .tag("status", Integer.toString(key.status()))
                    .register(registry))
        .record(time);
  }

  /** A session began. */
  public void session() {
    handshakes.increment();
  }

  /** A request that came to no route. */
  public void refused(RejectionReason reason) {
    refused(reason, 1);
  }

  private void refused(RejectionReason reason, int count) {
    refusals
        .computeIfAbsent(
            reason, key -> registry.counter("mandala.bridge.refused", "reason", key.word()))
        .increment(count);
  }

  /** The size of a batch written to the replay cache. */
  public void remembered(int requests) {
    batches.record(requests);
  }
}
