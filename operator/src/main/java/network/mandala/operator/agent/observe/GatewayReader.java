package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Listener;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import network.mandala.operator.agent.decide.observed.ObservedGateway;
import network.mandala.operator.config.GatewayRef;
import network.mandala.operator.reconcile.Informers;

/** Reads an agent's HTTPRoutes, and the provider's Gateway, cached for a minute. Thread-safe. */
public final class GatewayReader {

  private static final Duration CACHE_TTL = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final GatewayRef settings;
  private final Clock clock;
  private volatile Cached cached = new Cached(List.of(), Instant.EPOCH);

  private record Cached(List<String> httpsHosts, Instant readAt) {}

  public GatewayReader(KubernetesClient client, GatewayRef settings, Clock clock) {
    this.client = client;
    this.settings = settings;
    this.clock = clock;
  }

  ObservedGateway load(Context<?> context) {
    if (!settings.isSet()) {
      return ObservedGateway.NONE;
    }
    var routes = Informers.children(HTTPRoute.class, context);
    var now = clock.instant();
    if (!now.isBefore(cached.readAt().plus(CACHE_TTL))) {
      var gateway =
          client
              .resources(Gateway.class)
              .inNamespace(settings.namespace())
              .withName(settings.name())
              .get();
      if (gateway == null) {
        return new ObservedGateway(routes, false, List.of());
      }
      cached = new Cached(httpsHosts(gateway), now);
    }
    return new ObservedGateway(routes, true, cached.httpsHosts());
  }

  private static List<String> httpsHosts(Gateway gateway) {
    return gateway.getSpec().getListeners().stream()
        .filter(listener -> "HTTPS".equals(listener.getProtocol()))
        .map(Listener::getHostname)
        .filter(Objects::nonNull)
        .toList();
  }
}
