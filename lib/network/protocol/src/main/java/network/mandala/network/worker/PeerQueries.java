package network.mandala.network.worker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.network.LocalPeer;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.message.Announce;
import network.mandala.network.message.ExecutionManifest;
import network.mandala.network.query.QueryFailed;
import network.mandala.network.query.QueryServer;

/** Answers the queries about this peer and the peers that it knows. */
final class PeerQueries {
  private static final int MAX_LISTED = 1000;
  private static final String HEALTHY = "healthy";
  private static final String DEGRADED = "degraded";
  private static final String UNHEALTHY = "unhealthy";
  private static final List<String> SEVERITY = List.of(HEALTHY, DEGRADED, UNHEALTHY);

  private final LocalPeer peer;
  private final JobExecutor executor;
  private final WorkerSettings settings;
  private final Announcer announcer;
  private final WorkerCounters counters;

  PeerQueries(
      LocalPeer peer,
      JobExecutor executor,
      WorkerSettings settings,
      Announcer announcer,
      WorkerCounters counters) {
    this.peer = peer;
    this.executor = executor;
    this.settings = settings;
    this.announcer = announcer;
    this.counters = counters;
  }

  void register() {
    peer.queries().handle("get_node_info", (_, query) -> info(query));
    peer.queries().handle("get_node_metrics", (_, query) -> metrics(query));
    peer.queries().handle("get_node_health", (_, query) -> health(query));
    peer.queries().handle("list_nodes", (_, query) -> list(query));
  }

  private boolean isAboutThisPeer(ObjectNode query) {
    return !query.hasNonNull("node_id")
        || List.of(settings.name(), peer.id().text()).contains(query.get("node_id").asText());
  }

  private void requireThisPeer(ObjectNode query) throws QueryFailed {
    if (!isAboutThisPeer(query)) {
      throw new QueryFailed(
          QueryFailed.NOT_FOUND, "This peer is " + settings.name() + ". Ask the other one itself.");
    }
  }

  private ObjectNode info(ObjectNode query) throws QueryFailed {
    var response = QueryServer.response("node_info");
    if (isAboutThisPeer(query)) {
      var capacity = executor.capacity();
      response.set("manifest", announcer.manifest(capacity));
      return response.setAll(entry(announcer.describe(capacity)));
    }
    var name = query.get("node_id").asText();
    return response.setAll(
        peer.directory().peers().stream()
            .filter(other -> other.name().equals(name) || other.author().text().equals(name))
            .findFirst()
            .map(this::entry)
            .orElseThrow(
                () ->
                    new QueryFailed(
                        QueryFailed.NOT_FOUND, "No peer with this node_id has announced itself.")));
  }

  private ObjectNode list(ObjectNode query) {
    var response = QueryServer.response("node_list");
    var nodes = response.putArray("nodes");
    var filter = query.path("filter");
    Stream.concat(
            Stream.of(announcer.describe(executor.capacity())),
            peer.directory().peers().stream().filter(other -> !other.author().equals(peer.id())))
        .filter(
            it ->
                !filter.hasNonNull("model")
                    || it.models().stream()
                        .anyMatch(model -> model.contains(filter.get("model").asText())))
        .skip(Math.max(0, filter.path("offset").asLong()))
        .limit(Math.clamp(filter.path("limit").asLong(MAX_LISTED), 0, MAX_LISTED))
        .forEach(it -> nodes.add(entry(it)));
    return response;
  }

  private ObjectNode entry(Announce state) {
    var entry =
        Json.object()
            .put("node_id", state.name())
            .put("peer_id", state.author().text())
            .put("status", state.accepting() ? "online" : DEGRADED)
            .put("uptime_seconds", state.uptime().toSeconds())
            .put("peer_count", state.peerCount())
            .put("queue_capacity", state.queueCapacity())
            .put("queue_size", state.queueSize())
            .put(
                "version",
                state.author().equals(peer.id()) ? settings.version() : ExecutionManifest.VERSION);
    state.addresses().forEach(entry.putArray("addresses")::add);
    state.models().forEach(entry.putArray("models")::add);
    return entry;
  }

  private ObjectNode metrics(ObjectNode query) throws QueryFailed {
    requireThisPeer(query);
    var counts = counters.snapshot();
    var capacity = executor.capacity();
    var traffic = peer.host().traffic();
    return QueryServer.response("node_metrics")
        .put("jobs_processed", counts.completed() + counts.failed())
        .put("jobs_queued", capacity.queueSize())
        .put("jobs_completed", counts.completed())
        .put("jobs_failed", counts.failed())
        .put("avg_inference_latency_ms", counts.averageProcessingMillis())
        .put("tokens_processed", counts.tokens())
        .put("memory_usage_bytes", capacity.load().memoryUsedBytes())
        .put("cpu_usage_percent", capacity.load().cpuPercent())
        .put("network_bytes_sent", traffic.sentBytes())
        .put("network_bytes_received", traffic.receivedBytes())
        .put("uptime_seconds", announcer.uptime().toSeconds());
  }

  private ObjectNode health(ObjectNode query) throws QueryFailed {
    requireThisPeer(query);
    var capacity = executor.capacity();
    int peers = peer.host().peers().size();
    var components =
        Map.of(
            "network", component(peers > 0 ? HEALTHY : DEGRADED, "connected peers: " + peers, null),
            "model",
                capacity.models().isEmpty()
                    ? component(UNHEALTHY, "no model is loaded", null)
                    : component(HEALTHY, null, null),
            "queue",
                usage(100.0 * capacity.queueSize() / Math.max(1, capacity.queueCapacity()), 50, 80),
            "memory", usage(capacity.load().memoryPercent(), 80, 85),
            "cpu", usage(capacity.load().cpuPercent(), 90, Double.POSITIVE_INFINITY));
    var overall =
        components.values().stream()
            .map(it -> it.get("status").asText())
            .max(Comparator.comparing(SEVERITY::indexOf))
            .orElseThrow();
    return QueryServer.response("node_health")
        .put("overall", overall)
        .put("timestamp", peer.clock().instant().getEpochSecond())
        .setAll(components);
  }

  private static ObjectNode usage(double percent, double degradedFrom, double unhealthyFrom) {
    return component(
        percent < degradedFrom ? HEALTHY : percent < unhealthyFrom ? DEGRADED : UNHEALTHY,
        null,
        percent);
  }

  private static ObjectNode component(String status, String message, Double percent) {
    return Json.object()
        .put("status", status)
        .put("message", message)
        .put("usage_percent", percent);
  }
}
