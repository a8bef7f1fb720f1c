package network.mandala.gateway;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.gateway.config.GatewayConfig;
import network.mandala.gateway.heartbeat.Capabilities;
import network.mandala.gateway.payment.Payments;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.http.Json;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.ledger.database.LedgerUnavailable;

/** The body of /status. */
final class GatewayStatus implements Supplier<String> {
  private final GatewayConfig config;
  private final KeyProfile profile;
  private final Pools pools;
  private final Payments payments;
  private final Clock clock;
  private final Instant start;

  GatewayStatus(
      GatewayConfig config, KeyProfile profile, Pools pools, Payments payments, Clock clock) {
    this.config = config;
    this.profile = profile;
    this.pools = pools;
    this.payments = payments;
    this.clock = clock;
    this.start = clock.instant();
  }

  private List<ServedModel> models() {
    try {
      return pools.models(Optional.empty());
    } catch (LedgerUnavailable e) {
      // Prices come from the ledger.
      return List.of();
    }
  }

  @Override
  public String get() {
    var status = Json.object();
    var models = models();
    boolean ready = pools.isReady();
    int inFlight = pools.load().inFlight();
    status
        .put("ok", ready)
        .put("uptimeMs", Duration.between(start, clock.instant()).toMillis())
        .put("nodeId", config.nodeId());
    status
        .putObject("runner")
        // Without models the runner is unhealthy, but the gateway is not.
        .put(
            "name", config.sharedProjects().isPresent() ? "cluster" : config.runner().kind().word())
        .putObject("health")
        .put("ok", ready && !models.isEmpty());
    status.put("inFlight", inFlight);
    status
        .putObject("capacity")
        .put("maxConcurrent", pools.load().capacity())
        .put("currentLoad", config.limits().load() + inFlight);
    // An extension of the protocol: the public models.
    status.set(
        "capabilities", Capabilities.json(models, profile, config.heartbeat().latencyEstimateMs()));
    status
        .putObject("payments")
        .put("requirePayment", payments.isRequired())
        .put("verificationEnabled", payments.isVerified());
    return status.toString();
  }
}
