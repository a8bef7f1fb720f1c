package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.network.job.Capacity;
import network.mandala.p2p.PeerId;

/**
 * A peer's state, by its own word. Older peers say nothing about models and queue.
 *
 * @param name what the peer calls itself
 */
public record Announce(
    PeerId author,
    String name,
    List<String> addresses,
    List<String> models,
    int queueCapacity,
    int queueSize,
    boolean accepting,
    Duration uptime,
    int peerCount)
    implements Message {
  static final int MAX_ADDRESSES = 16;
  private static final int MAX_GPUS = 64;
  private static final double BYTES_PER_GB = 1L << 30;

  static Announce of(ObjectNode body, PeerId author) {
    return new Announce(
        author,
        body.path("node_id").asText(author.text()),
        Members.texts(body.path("addresses")),
        Members.texts(body.path("available_models")),
        body.path("queue_capacity").asInt(),
        body.path("current_queue_size").asInt(),
        body.path("is_accepting_jobs").asBoolean(true),
        Duration.ofSeconds(body.path("uptime_seconds").asLong()),
        body.path("peer_count").asInt());
  }

  /** The body, to be signed. The machine's own name stays private. */
  public ObjectNode toJson(Capacity capacity, ObjectNode manifest) {
    var body =
        Json.object()
            .put("manifest_id", ExecutionManifest.id(author))
            .put("version", ExecutionManifest.VERSION)
            .put("manifest_hash", ExecutionManifest.hash(manifest))
            .put("peer_id", author.text())
            .put("node_id", name)
            .put("queue_capacity", queueCapacity)
            .put("current_queue_size", queueSize)
            .put("is_accepting_jobs", accepting)
            .put("gpu_available", !capacity.gpus().isEmpty())
            .put("max_context_length", capacity.maxContextLength())
            .put("uptime_seconds", uptime.toSeconds())
            .put("peer_count", peerCount);
    body.set("addresses", Members.array(addresses, MAX_ADDRESSES));
    body.set("available_models", Members.array(models, ProviderOffering.MAX_MODELS));
    body.putArray("payment_preferences").add("sat");
    var capabilities =
        body.putObject("capabilities")
            .put("hostname", name)
            .put(
                "total_memory_gb",
                Math.round(capacity.load().memoryTotalBytes() / BYTES_PER_GB * 10) / 10.0);
    capabilities.putArray("cpus").add(System.getProperty("os.arch"));
    var gpus = capabilities.putArray("gpus");
    for (var gpu : capacity.gpus().stream().limit(MAX_GPUS).toList()) {
      var entry = gpus.addObject().put("name", gpu.name()).put("vendor", gpu.vendor());
      if (gpu.memoryGb() > 0) {
        entry.put("memory_gb", gpu.memoryGb());
      }
    }
    return body;
  }
}
