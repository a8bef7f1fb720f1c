package network.mandala.gateway.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.IntSupplier;

/** The gateway's metrics, under the names that fed-ai nodes use. */
public final class GatewayMetrics {
  /** Extends fed-ai's buckets, which end at one second. */
  private static final long[] BUCKETS_MILLIS = {
    5, 10, 50, 100, 300, 1_000, 3_000, 10_000, 30_000, 60_000, 120_000
  };

  private final MeterRegistry registry;
  private final Timer duration;
  private final Counter receiptFailures;

  public GatewayMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.duration =
        Timer.builder("node.inference.duration")
            .description("Duration of calls that reached a runner")
            .serviceLevelObjectives(
                Arrays.stream(BUCKETS_MILLIS).mapToObj(Duration::ofMillis).toArray(Duration[]::new))
            .register(registry);
    this.receiptFailures = registry.counter("node.payment.receipt.failures");
  }

  public void inFlight(IntSupplier count) {
    Gauge.builder("node.inference.in.flight", count, IntSupplier::getAsInt)
        .strongReference(true)
        .register(registry);
  }

  public void answered(int status) {
    registry.counter("node.inference.requests", "status", Integer.toString(status)).increment();
  }

  public void ran(Duration time) {
    duration.record(time);
  }

  public void receiptFailed() {
    receiptFailures.increment();
  }

  public void runnerFailed(boolean timeout) {
    registry.counter("node.runner.failures", "reason", timeout ? "timeout" : "failed").increment();
  }

  public void offloaded(String peer, String result) {
    registry.counter("node.offloads", "peer", peer, "result", result).increment();
  }

  public void heartbeat(boolean accepted) {
    registry.counter("node.heartbeats", "result", accepted ? "accepted" : "failed").increment();
  }

  public void manifest(boolean accepted) {
    registry.counter("node.manifests", "result", accepted ? "accepted" : "failed").increment();
  }

  public void published(boolean accepted) {
    registry.counter("node.relay.events", "result", accepted ? "accepted" : "failed").increment();
  }
}
