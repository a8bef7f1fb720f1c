package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import network.mandala.operator.certificate.ProvidedNames;
import network.mandala.operator.config.OperatorConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The provider's wildcard certificate, cached for a minute. Thread-safe. */
public final class WildcardCertificate {

  private static final Logger log = LoggerFactory.getLogger(WildcardCertificate.class);
  private static final Duration CACHE_TTL = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final OperatorConfig.Wildcard settings;
  private final Clock clock;
  private volatile Cached cached = new Cached(null, Instant.EPOCH);

  private record Cached(ProvidedNames names, Instant readAt) {}

  public WildcardCertificate(
      KubernetesClient client, OperatorConfig.Wildcard settings, Clock clock) {
    this.client = client;
    this.settings = settings;
    this.clock = clock;
  }

  /** Null where the provider has none. */
  public ProvidedNames names() {
    if (settings.secretName().isEmpty()) {
      return null;
    }
    var before = cached;
    var now = clock.instant();
    if (now.isBefore(before.readAt().plus(CACHE_TTL))) {
      return before.names();
    }
    var names =
        ProvidedNames.of(
            client
                .secrets()
                .inNamespace(settings.namespace())
                .withName(settings.secretName())
                .get());
    cached = new Cached(names, now);
    if (!names.equals(before.names())) {
      logChange(names);
    }
    return names;
  }

  private void logChange(ProvidedNames names) {
    if (names.failure().isEmpty()) {
      log.info(
          "The certificate {} covers {} until {}",
          settings.secretName(),
          String.join(", ", names.names()),
          names.expiresAt());
    } else {
      log.warn("The certificate {} is not used: {}", settings.secretName(), names.failure());
    }
  }
}
