package network.mandala.gateway.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.gateway.heartbeat.RouterClient;
import network.mandala.gateway.infer.NodeIdentity;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.http.Json;
import network.mandala.inference.NodeManifest;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.runtime.Backoff;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the manifest signed and published to the router. Thread-safe. */
public final class Manifests implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Manifests.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** Routers reject manifests older than a day, and lose them on restart. */
  private static final Duration SIGNING_INTERVAL = Duration.ofHours(1);

  private static final Backoff BACKOFF =
      new Backoff(Duration.ofSeconds(10), 2, Duration.ofSeconds(320));

  private final ManifestSettings settings;
  private final NodeIdentity node;
  private final Supplier<String> descriptor;
  private final Supplier<Optional<ObjectNode>> relays;
  private final GatewayMetrics metrics;
  private final Clock clock;
  private final RouterClient router;
  private final PeriodicTasks tasks = new PeriodicTasks(LedgerUnavailable.class::isInstance);
  private Signed last;
  private int failures;
  private Instant retryAt = Instant.MIN;
  private volatile Signed published;

  private record Signed(ObjectNode unsigned, ObjectNode manifest, Instant at) {}

  private Manifests(
      ManifestSettings settings,
      NodeIdentity node,
      Supplier<String> descriptor,
      Supplier<Optional<ObjectNode>> relays,
      GatewayMetrics metrics,
      Clock clock) {
    this.settings = settings;
    this.node = node;
    this.descriptor = descriptor;
    this.relays = relays;
    this.metrics = metrics;
    this.clock = clock;
    this.router = new RouterClient(settings.router());
  }

  /**
   * Starts publishing, if a router is configured.
   *
   * @param descriptor as JSON, without values that change with each call
   * @param relays the result of relay discovery, if any
   */
  public static Manifests start(
      ManifestSettings settings,
      NodeIdentity node,
      Supplier<String> descriptor,
      Supplier<Optional<ObjectNode>> relays,
      GatewayMetrics metrics,
      Clock clock) {
    var manifests = new Manifests(settings, node, descriptor, relays, metrics, clock);
    if (!settings.router().toString().isEmpty()) {
      manifests.tasks.every(Duration.ZERO, POLL_INTERVAL, "manifest", manifests::publish);
    }
    return manifests;
  }

  public String json() {
    return current().manifest().toString();
  }

  /** The descriptor with the manifest embedded, for relays. */
  public String announcement() {
    var announcement = described();
    announcement.set("manifest", current().manifest());
    return announcement.toString();
  }

  /** When the manifest that the router last accepted was signed. */
  public Optional<Instant> publishedAt() {
    return Optional.ofNullable(published).map(Signed::at);
  }

  @Override
  public void close() {
    tasks.cancel();
    router.close();
  }

  /** Signs again only if the manifest has changed or aged. */
  private synchronized Signed current() {
    var unsigned = Manifest.unsigned(settings, described(), relays.get());
    var now = clock.instant();
    if (last == null
        || !last.unsigned().equals(unsigned)
        || now.isAfter(last.at().plus(SIGNING_INTERVAL))) {
      last =
          new Signed(unsigned, NodeManifest.signed(unsigned, node.keyId(), node.key(), now), now);
    }
    return last;
  }

  private ObjectNode described() {
    try {
      return (ObjectNode) Json.PLAIN.readTree(descriptor.get());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the descriptor is not valid JSON", e);
    }
  }

  private void publish() {
    var signed = current();
    if (signed == published || clock.instant().isBefore(retryAt)) {
      return;
    }
    try {
      router.post("/manifest", signed.manifest().toString());
      metrics.manifest(true);
      published = signed;
      failures = 0;
      log.info("Published the manifest to the router");
    } catch (IOException e) {
      metrics.manifest(false);
      retryAt = clock.instant().plus(BACKOFF.delay(failures++));
      log.warn("Cannot publish the manifest to the router: {}", e.getMessage());
    }
  }
}
