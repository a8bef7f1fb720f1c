package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Hashes;

/**
 * A certificate as an immutable TLS Secret. A renewal creates a new Secret, so key and certificate
 * always match.
 */
public final class CertificateSecret {

  private CertificateSecret() {}

  /** Read from the Secret's annotations, without its data. */
  public record Facts(String secret, String host, Instant expiresAt, Instant renewAt) {}

  /**
   * @param chain leaf first
   */
  static Secret desired(CertificateRequest request, List<X509Certificate> chain, String key) {
    var certificate = chain.getFirst();
    var begins = certificate.getNotBefore().toInstant();
    var expires = certificate.getNotAfter().toInstant();
    var name =
        "%s-tls-%s"
            .formatted(
                request.name(),
                Hashes.hex(request.host() + "/" + certificate.getSerialNumber(), 12));
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(request.namespace())
        .withLabels(request.labels())
        .withOwnerReferences(request.owner())
        .withAnnotations(
            Map.of(
                ObjectAnnotations.CERTIFICATE_HOST, request.host(),
                ObjectAnnotations.CERTIFICATE_EXPIRES, format(expires),
                ObjectAnnotations.CERTIFICATE_RENEW, format(renewAt(begins, expires))))
        .endMetadata()
        .withType("kubernetes.io/tls")
        .withImmutable(true)
        .addToStringData("tls.crt", Pem.certificates(chain))
        .addToStringData("tls.key", key)
        .build();
  }

  /** At two thirds of its life. */
  static Instant renewAt(Instant begins, Instant expires) {
    return begins.plus(Duration.between(begins, expires).multipliedBy(2).dividedBy(3));
  }

  static boolean isOld(List<X509Certificate> chain, Instant now) {
    var certificate = chain.getFirst();
    return !now.isBefore(
        renewAt(certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant()));
  }

  /** The newest certificate of a host among Secrets. */
  public static Optional<Facts> find(Collection<Secret> secrets, String host) {
    return secrets.stream()
        .flatMap(secret -> facts(secret).stream())
        .filter(facts -> facts.host().equals(host))
        .max(Comparator.comparing(Facts::expiresAt).thenComparing(Facts::secret));
  }

  /** Whether a host has no certificate among Secrets, or one that is to be renewed. */
  public static boolean isDue(Collection<Secret> secrets, String host, Instant now) {
    return find(secrets, host).filter(facts -> now.isBefore(facts.renewAt())).isEmpty();
  }

  private static Optional<Facts> facts(Secret secret) {
    var annotations = secret.getMetadata().getAnnotations();
    return annotations == null || !annotations.containsKey(ObjectAnnotations.CERTIFICATE_HOST)
        ? Optional.empty()
        : Optional.of(
            new Facts(
                secret.getMetadata().getName(),
                annotations.get(ObjectAnnotations.CERTIFICATE_HOST),
                Instant.parse(annotations.get(ObjectAnnotations.CERTIFICATE_EXPIRES)),
                Instant.parse(annotations.get(ObjectAnnotations.CERTIFICATE_RENEW))));
  }

  private static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
