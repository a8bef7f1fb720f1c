package network.mandala.gateway.relay;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.http.Json;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.SchnorrPrivateKey;
import network.mandala.inference.relay.Discovery;
import network.mandala.inference.relay.Relay;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers relays and, if configured, publishes capabilities to the best, periodically and on
 * change. While a relay is backing off, the next best replaces it.
 */
public final class Relays implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Relays.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final RelaySettings settings;
  private final String nodeId;
  private final EnvelopePrivateKey key;
  private final Supplier<String> capabilities;
  private final GatewayMetrics metrics;
  private final Clock clock;
  private final Discovery discovery;
  private final Map<String, PublishState> progress = new LinkedHashMap<>();
  private final PeriodicTasks tasks = new PeriodicTasks(LedgerUnavailable.class::isInstance);
  private volatile Discovery.Found found;

  private Relays(
      RelaySettings settings,
      String nodeId,
      EnvelopePrivateKey key,
      Supplier<String> capabilities,
      GatewayMetrics metrics,
      Clock clock)
      throws IOException {
    this.settings = settings;
    this.nodeId = nodeId;
    this.key = key;
    this.capabilities = capabilities;
    this.metrics = metrics;
    this.clock = clock;
    this.discovery = new Discovery(settings.discovery(), clock);
    tasks.every(Duration.ZERO, POLL_INTERVAL, "relays", this::refresh);
  }

  /**
   * @param capabilities the JSON to publish; polled often, so it must be stable
   */
  public static Relays start(
      RelaySettings settings,
      String nodeId,
      EnvelopePrivateKey key,
      Supplier<String> capabilities,
      GatewayMetrics metrics,
      Clock clock) {
    try {
      return new Relays(settings, nodeId, key, capabilities, metrics, clock);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The discovery result for the manifest; empty before the first run. */
  public Optional<ObjectNode> found() {
    return Optional.ofNullable(found).map(discovery::json);
  }

  /** The publication state of each relay. */
  public ArrayNode state() {
    var state = Json.array();
    synchronized (progress) {
      progress.forEach(
          (relay, now) ->
              state
                  .addObject()
                  .put("url", relay)
                  .put("toldAtMs", now.at().toEpochMilli())
                  .put("failures", now.failures()));
    }
    return state;
  }

  @Override
  public void close() {
    tasks.cancel();
    discovery.close();
  }

  private void refresh() {
    try {
      if (found == null || clock.instant().isAfter(found.at().plus(settings.every()))) {
        found = discovery.find();
        found.failures().forEach(log::warn);
        var urls = found.relays().stream().map(Relay::url).toList();
        log.info(
            "Discovered {} relays; the best are {}", urls.size(), urls.stream().limit(3).toList());
        synchronized (progress) {
          progress.keySet().retainAll(urls);
        }
      }
      if (settings.publish() && key instanceof SchnorrPrivateKey signer) {
        publish(signer, capabilities.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void publish(SchnorrPrivateKey signer, String content) throws InterruptedException {
    int published = 0;
    for (var relay : found.relays()) {
      if (published == settings.count()) {
        return;
      }
      var before = progressOf(relay.url());
      if (before.isCurrent(content, clock.instant(), settings.every())
          || relay.write()
              && !before.isCoolingDown(clock.instant())
              && publishTo(relay.url(), signer, content)) {
        published++;
      }
    }
  }

  private boolean publishTo(String relay, SchnorrPrivateKey signer, String content)
      throws InterruptedException {
    var now = clock.instant();
    var event = Capabilities.event(nodeId, signer, content, now, settings.every().multipliedBy(2));
    var before = progressOf(relay);
    try {
      RelayConnection.publish(discovery.client(), relay, event);
      log.info("Published capabilities to {}", relay);
      keep(relay, before.took(content, now));
      metrics.published(true);
      return true;
    } catch (IOException e) {
      log.warn("Cannot publish capabilities to {}: {}", relay, e.getMessage());
      keep(relay, before.failed(now));
      metrics.published(false);
      return false;
    }
  }

  private PublishState progressOf(String relay) {
    synchronized (progress) {
      return progress.getOrDefault(relay, PublishState.NONE);
    }
  }

  private void keep(String relay, PublishState now) {
    synchronized (progress) {
      progress.put(relay, now);
    }
  }
}
