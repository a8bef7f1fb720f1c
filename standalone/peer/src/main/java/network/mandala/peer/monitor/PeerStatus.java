package network.mandala.peer.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Locale;
import network.mandala.http.Json;
import network.mandala.network.job.Capacity;
import network.mandala.peer.job.JobStatistics;
import network.mandala.peer.job.QueueStatus;

/** A peer's state at one time, under the older node's names. */
public record PeerStatus(
    Duration uptime,
    Capacity capacity,
    QueueStatus queue,
    JobStatistics jobs,
    NetworkCounts network,
    RecentErrors errors) {
  private static final int MAX_ERRORS = 100;

  boolean isHealthy() {
    return isLive() && !capacity.models().isEmpty();
  }

  /** Needs no model, which a peer that only relays never has. */
  boolean isLive() {
    return errors.count() < MAX_ERRORS;
  }

  ObjectNode health() {
    return Json.object()
        .put("is_healthy", isHealthy())
        .put("uptime_seconds", uptime.toSeconds())
        .put("model_loaded", !capacity.models().isEmpty())
        .put("network_connected", network.activePeers() > 0)
        .put("queue_size", capacity.queueSize())
        .put("error_count", errors.count())
        .put("last_error", errors.last());
  }

  /** For the log. */
  public String summary() {
    return "healthy=%s model_loaded=%s peers=%d queue=%d/%d errors=%d"
        .formatted(
            isHealthy(),
            !capacity.models().isEmpty(),
            network.activePeers(),
            capacity.queueSize(),
            capacity.queueCapacity(),
            errors.count());
  }

  /** In Prometheus' text format. Micrometer would append _total to the names. */
  String metrics() {
    var text = new StringBuilder();
    for (var counter : JobStatistics.Counter.values()) {
      counter(text, counter.name().toLowerCase(Locale.ROOT), jobs.count(counter));
    }
    gauge(text, "avg_processing_time_ms", jobs.averageProcessingMillis());
    gauge(text, "avg_inference_time_ms", jobs.averageInferenceMillis());
    for (int percent : new int[] {50, 95, 99}) {
      gauge(text, "p" + percent + "_latency_ms", jobs.processingMillisAtPercentile(percent));
    }
    gauge(text, "queue_size", capacity.queueSize());
    gauge(text, "queue_capacity", capacity.queueCapacity());
    gauge(text, "pending_jobs", queue.pending());
    gauge(text, "processing_jobs", queue.processing());
    gauge(text, "starving_jobs", queue.starving());
    gauge(text, "oldest_job_age_secs", queue.oldestAge().toSeconds());
    gauge(
        text,
        "estimated_wait_secs",
        queue.pending() * jobs.averageInferenceMillis() / 1000 / Math.max(1, queue.processing()));
    gauge(text, "accepting_jobs", capacity.accepting() ? 1 : 0);
    gauge(text, "active_peers", network.activePeers());
    counter(text, "peer_connections", network.connections());
    counter(text, "peer_disconnections", network.disconnections());
    counter(text, "messages_sent", network.messagesSent());
    counter(text, "messages_received", network.messagesReceived());
    counter(text, "network_bytes_sent", network.bytesSent());
    counter(text, "network_bytes_received", network.bytesReceived());
    gauge(text, "memory_usage_bytes", capacity.load().memoryUsedBytes());
    gauge(text, "memory_total_bytes", capacity.load().memoryTotalBytes());
    gauge(text, "cpu_usage_percent", capacity.load().cpuPercent());
    gauge(text, "error_count", errors.count());
    gauge(text, "uptime_seconds", uptime.toSeconds());
    return text.toString();
  }

  private static void counter(StringBuilder text, String name, long value) {
    text.append("# TYPE %s counter\n%<s %s\n".formatted(name, value));
  }

  private static void gauge(StringBuilder text, String name, Number value) {
    text.append("# TYPE %s gauge\n%<s %s\n".formatted(name, value));
  }
}
