package network.mandala.operator.agent.decide.traffic;

import static network.mandala.operator.reconcile.Conditions.met;
import static network.mandala.operator.reconcile.Conditions.unmet;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.DomainCertificate;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.operator.agent.decide.domain.AgentCertificates;
import network.mandala.operator.agent.decide.domain.AgentHosts;
import network.mandala.operator.agent.decide.domain.FrontendHosts;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Problem;
import network.mandala.webhook.rule.RouteRules;

/**
 * The conditions Routed, DomainsVerified and Certified. Problems of www aliases are not reported,
 * since the spec does not list them.
 */
public final class DomainConditions {

  private DomainConditions() {}

  public static Condition routed(ObservedTraffic observed) {
    var obstacle = AgentAccess.obstacle(observed);
    if (obstacle.isPresent()) {
      return unmet(AgentCondition.ROUTED, obstacle.get());
    }
    if (!AgentAccess.isApplied(observed)) {
      return Conditions.of(
          AgentCondition.ROUTED.word(),
          Conditions.UNKNOWN,
          AgentReason.PENDING.word(),
          "Changing who may call it.");
    }
    if (observed.usesGateway()) {
      var unserved =
          new GatewayConditions(observed).findUnserved(AgentCondition.ROUTED, DomainTarget.AGENT);
      if (unserved.isPresent()) {
        return unserved.get();
      }
    } else if (observed.ingress() == null) {
      return Conditions.pending(AgentCondition.ROUTED);
    }
    var refused =
        AgentHosts.refused(observed).stream().filter(decision -> !decision.isImplied()).toList();
    if (refused.isEmpty()) {
      return met(
          AgentCondition.ROUTED,
          AgentReason.ROUTED,
          "Routed: " + String.join(", ", AgentHosts.routed(observed)) + ".");
    }
    return unmet(
        AgentCondition.ROUTED,
        new Problem(
            AgentReason.HOST_TAKEN,
            refused.stream().map(DomainConditions::explain).collect(Collectors.joining(" "))
                + " This agent answers at "
                + observed.names().url()));
  }

  private static String explain(DomainDecision refused) {
    return refused.routing() == DomainDecision.Routing.RESERVED
        ? RouteRules.reserved(refused.status().leadsTo(), refused.host()).text()
        : RouteRules.hostTaken(refused.status().leadsTo(), refused.host()).text();
  }

  /** Null for an agent without domains. */
  public static Condition verified(ObservedTraffic observed) {
    if (observed.domains().isEmpty()) {
      return null;
    }
    var unverified = AgentHosts.unverified(observed);
    if (!unverified.isEmpty()) {
      return unmet(
          AgentCondition.DOMAINS_VERIFIED,
          new Problem(AgentReason.DOMAIN_UNVERIFIED, messages(unverified)));
    }
    var missing =
        observed.domains().stream()
            .filter(decision -> decision.status().missingSince() != null && !decision.isImplied())
            .toList();
    return missing.isEmpty()
        ? met(
            AgentCondition.DOMAINS_VERIFIED,
            AgentReason.DOMAINS_VERIFIED,
            "All domains are verified.")
        : met(AgentCondition.DOMAINS_VERIFIED, AgentReason.DOMAIN_PROOF_MISSING, messages(missing));
  }

  /** Null if no host needs a certificate. HTTP works regardless. */
  public static Condition certified(ObservedTraffic observed, Instant now) {
    var domains =
        observed.usesGateway()
            ? new GatewayConditions(observed).domainsCertified()
            : domainsCertified(observed, now, " Plain HTTP still works.");
    var own = ownCertified(observed, now);
    return own == null || (domains != null && Conditions.FALSE.equals(domains.getStatus()))
        ? domains
        : domains == null || Conditions.FALSE.equals(own.getStatus()) ? own : domains;
  }

  /** For a stopped agent that still gets the certificates of its domains. */
  public static Condition certifiedWhileStopped(ObservedTraffic observed, Instant now) {
    return domainsCertified(observed, now, "");
  }

  /** Whether the wildcard certificate covers the built-in host names; null without one. */
  private static Condition ownCertified(ObservedTraffic observed, Instant now) {
    var given = observed.certificate();
    if (given == null
        || observed.settings().ingress().certManager()
        || !observed.settings().url().scheme().equals("https")) {
      return null;
    }
    if (!given.failure().isEmpty() || !now.isBefore(given.expiresAt())) {
      return notCovered(
          given.failure().isEmpty()
              ? "The installation's certificate expired at " + given.expiresAt() + "."
              : "The installation's certificate cannot be used: " + given.failure() + ".");
    }
    // Only the main address counts, so that a provider need not add two names for a project.
    var main = observed.names().host("");
    var hosts =
        Stream.concat(
                Stream.of(observed.names().host()),
                observed.spec().frontend() == null
                    ? Stream.of()
                    : FrontendHosts.routed(observed).stream().filter(host -> host.endsWith(main)))
            .toList();
    var others = hosts.stream().filter(host -> !given.covers(host)).toList();
    return others.isEmpty()
        ? met(
            AgentCondition.CERTIFIED,
            AgentReason.CERTIFIED,
            "The installation's certificate covers %s.".formatted(String.join(", ", hosts)))
        : notCovered(
            "The installation's certificate covers %s but not %s, so browsers reject it. Ask the provider to add *%s."
                .formatted(String.join(", ", given.names()), String.join(", ", others), main));
  }

  private static Condition notCovered(String message) {
    return unmet(AgentCondition.CERTIFIED, new Problem(AgentReason.HOST_NOT_COVERED, message));
  }

  private static Condition domainsCertified(
      ObservedTraffic observed, Instant now, String meanwhile) {
    var routed =
        AgentHosts.in(observed, DomainDecision.Routing.ROUTED)
            .filter(decision -> !decision.isImplied())
            .toList();
    if (!(observed.settings().acme() || observed.settings().usesCertManager())
        || routed.isEmpty()) {
      return null;
    }
    var lacking =
        routed.stream()
            .filter(decision -> AgentCertificates.isLacking(decision.status(), now))
            .toList();
    if (lacking.isEmpty()) {
      return met(
          AgentCondition.CERTIFIED, AgentReason.CERTIFIED, "Each domain has a TLS certificate.");
    }
    var certificateFailed = lacking.stream().filter(DomainDecision::certificateFailed).findFirst();
    var reason =
        certificateFailed
            .map(
                decision ->
                    decision.authorityAway()
                        ? AgentReason.AUTHORITY_UNAVAILABLE
                        : AgentReason.CERTIFICATE_REFUSED)
            .orElse(AgentReason.CERTIFICATE_PENDING);
    return unmet(
        AgentCondition.CERTIFIED,
        new Problem(
            reason,
            lacking.stream()
                    .map(
                        decision ->
                            decision.host() + ": " + explain(decision.status().certificate()))
                    .collect(Collectors.joining(" "))
                + meanwhile));
  }

  private static String explain(DomainCertificate lacking) {
    return lacking.secret() == null
        ? lacking.message()
        : "The certificate expired at %s. %s"
            .formatted(lacking.expiresAt(), Objects.toString(lacking.message(), ""))
            .strip();
  }

  /** Whether a condition is about domains: an agent is ready without them. */
  public static boolean isAboutDomains(Condition condition) {
    return AgentCondition.DOMAINS_VERIFIED.word().equals(condition.getType())
        || AgentCondition.CERTIFIED.word().equals(condition.getType());
  }

  private static String messages(List<DomainDecision> decisions) {
    return Stream.of(DomainTarget.values())
        .map(
            target ->
                decisions.stream()
                    .filter(decision -> decision.status().leadsTo() == target)
                    .map(decision -> decision.host() + ": " + decision.status().message())
                    .reduce((a, b) -> a + " " + b)
                    .map(text -> RouteRules.field(target) + ": " + text))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" "));
  }
}
