package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import network.mandala.operator.config.OperatorConfig;

/** The cluster IP of the activator's Service, cached for a minute. Thread-safe. */
public final class ActivatorAddress {

  /** Created by the chart. */
  public static final String SERVICE = "mandala-activator";

  private static final Duration CACHE_TTL = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final OperatorConfig.Activator settings;
  private final Clock clock;
  private volatile Cached cached = new Cached("", Instant.EPOCH);

  private record Cached(String address, Instant readAt) {}

  public ActivatorAddress(KubernetesClient client, OperatorConfig.Activator settings, Clock clock) {
    this.client = client;
    this.settings = settings;
    this.clock = clock;
  }

  /** Empty if the installation has no activator. */
  String address() {
    if (!settings.enabled()) {
      return "";
    }
    var before = cached;
    var now = clock.instant();
    if (now.isBefore(before.readAt().plus(CACHE_TTL)) && !before.address().isEmpty()) {
      return before.address();
    }
    var service = client.services().inNamespace(settings.namespace()).withName(SERVICE).get();
    var address = service == null ? "" : service.getSpec().getClusterIP();
    cached = new Cached(address, now);
    return address;
  }
}
