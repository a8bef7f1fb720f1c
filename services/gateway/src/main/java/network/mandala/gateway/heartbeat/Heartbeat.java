package network.mandala.gateway.heartbeat;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import network.mandala.gateway.infer.NodeIdentity;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically registers the gateway and its capabilities with the router. */
public final class Heartbeat implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Heartbeat.class);

  private final HeartbeatSettings settings;
  private final NodeIdentity node;
  private final Pools pools;
  private final int extraLoad;
  private final GatewayMetrics metrics;
  private final Clock clock;
  private final RouterClient router;
  private final PeriodicTasks tasks = new PeriodicTasks(LedgerUnavailable.class::isInstance);
  private boolean wasAccepted;

  private Heartbeat(
      HeartbeatSettings settings,
      NodeIdentity node,
      Pools pools,
      int extraLoad,
      GatewayMetrics metrics,
      Clock clock) {
    this.settings = settings;
    this.node = node;
    this.pools = pools;
    this.extraLoad = extraLoad;
    this.metrics = metrics;
    this.clock = clock;
    this.router = new RouterClient(settings.router());
  }

  /**
   * Starts sending, if a router is configured.
   *
   * @param extraLoad is added to the reported load
   */
  public static Heartbeat start(
      HeartbeatSettings settings,
      NodeIdentity node,
      Pools pools,
      int extraLoad,
      GatewayMetrics metrics,
      Clock clock) {
    var heartbeat = new Heartbeat(settings, node, pools, extraLoad, metrics, clock);
    if (!settings.router().toString().isEmpty()) {
      heartbeat.tasks.every(Duration.ZERO, settings.every(), "heartbeat", heartbeat::beat);
    }
    return heartbeat;
  }

  /** The node descriptor as JSON, with this number of running calls. */
  public String descriptor(int load) {
    return Descriptor.json(
        node.id(),
        node.keyId(),
        node.key().profile(),
        settings,
        pools.load().capacity(),
        load,
        pools.models(Optional.empty()));
  }

  @Override
  public void close() {
    tasks.cancel();
    router.close();
  }

  private void beat() {
    boolean accepted = register();
    metrics.heartbeat(accepted);
    if (accepted && !wasAccepted) {
      log.info("Registered with the router at {}", settings.router());
    }
    wasAccepted = accepted;
  }

  private boolean register() {
    try {
      var descriptor = descriptor(extraLoad + pools.load().inFlight());
      router.post("/register-node", node.sign(descriptor, clock.instant()).json());
      return true;
    } catch (IOException | LedgerUnavailable e) {
      log.warn("Cannot send a heartbeat to the router: {}", e.getMessage());
      return false;
    }
  }
}
