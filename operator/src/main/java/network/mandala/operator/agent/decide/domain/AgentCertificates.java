package network.mandala.operator.agent.decide.domain;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.DomainCertificate;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.certificate.CertificateFailure;
import network.mandala.operator.certificate.CertificateRequest;
import network.mandala.operator.certificate.CertificateSecret;

/** The certificates of the domains of an agent. */
public final class AgentCertificates {

  /** How often to check a pending certificate. */
  static final Duration WHILE_WAITING = Duration.ofSeconds(15);

  private AgentCertificates() {}

  /** The Secrets that are used, and those of domains that may be routed again. */
  public static List<Secret> kept(ObservedTraffic observed) {
    var names =
        DomainClaim.of(observed.spec()).stream()
            .map(DomainClaim::host)
            .flatMap(host -> CertificateSecret.find(observed.secrets(), host).stream())
            .map(CertificateSecret.Facts::secret)
            .toList();
    return observed.secrets().stream()
        .filter(secret -> names.contains(secret.getMetadata().getName()))
        .toList();
  }

  /** Certificates that are missing or due for renewal. */
  public static List<CertificateRequest> due(ObservedTraffic observed, Instant now) {
    return routed(observed)
        .filter(host -> CertificateSecret.isDue(observed.secrets(), host, now))
        .map(host -> request(observed, host))
        .toList();
  }

  private static Stream<String> routed(ObservedTraffic observed) {
    return observed.settings().acme()
        ? AgentHosts.in(observed, DomainDecision.Routing.ROUTED).map(DomainDecision::host)
        : Stream.empty();
  }

  private static CertificateRequest request(ObservedTraffic observed, String host) {
    var agent = observed.agent();
    var metadata = observed.names().metadata(observed.name());
    return new CertificateRequest(
        host,
        observed.namespace(),
        observed.name(),
        metadata.getLabels(),
        new OwnerReferenceBuilder()
            .withApiVersion(agent.getApiVersion())
            .withKind(agent.getKind())
            .withName(observed.name())
            .withUid(agent.getMetadata().getUid())
            .withController(true)
            .withBlockOwnerDeletion(true)
            .build());
  }

  /** Adds the certificate's state to a domain. */
  public static DomainDecision describe(
      DomainDecision decision,
      List<Secret> secrets,
      Optional<CertificateFailure> trouble,
      Instant now) {
    var facts = CertificateSecret.find(secrets, decision.host());
    var message =
        trouble
            .filter(given -> facts.isEmpty() || !now.isBefore(facts.get().renewAt()))
            .map(
                given ->
                    given.message()
                        + " Next attempt after "
                        + given.retryAt().truncatedTo(ChronoUnit.SECONDS)
                        + ".");
    if (facts.isEmpty() && decision.routing() != DomainDecision.Routing.ROUTED) {
      return decision;
    }
    var certificate =
        new DomainCertificate(
            facts.map(CertificateSecret.Facts::secret).orElse(null),
            facts.map(known -> known.expiresAt().toString()).orElse(null),
            facts.map(known -> known.renewAt().toString()).orElse(null),
            message.orElse(facts.isPresent() ? null : "The certificate is being issued."));
    var wait =
        facts
            .map(known -> Duration.between(now, known.renewAt()))
            .filter(Duration::isPositive)
            .orElseGet(
                () ->
                    trouble
                        .map(given -> Duration.between(now, given.retryAt()).plusMillis(100))
                        .filter(Duration::isPositive)
                        .orElse(WHILE_WAITING));
    return new DomainDecision(
        decision.status().with(certificate),
        decision.routing(),
        trouble.isPresent(),
        trouble.map(CertificateFailure::authorityAway).orElse(false),
        decision.overdue(),
        decision.recheck().compareTo(wait) < 0 ? decision.recheck() : wait);
  }

  /** Says so if a certificate is due, but its stopped agent orders none. */
  public static DomainStatus unordered(DomainStatus status, Instant now) {
    var known = status.certificate();
    return known == null
            || (known.renewsAt() != null && now.isBefore(Instant.parse(known.renewsAt())))
        ? status
        : status.with(
            new DomainCertificate(
                known.secret(),
                known.expiresAt(),
                known.renewsAt(),
                "A stopped agent gets a certificate only if one of its domains is shared and its project has funds."));
  }

  /** Whether a routed domain has no valid certificate. */
  public static boolean isLacking(DomainStatus status, Instant now) {
    return status.certificate() != null && !status.certificate().isValidAt(now);
  }
}
