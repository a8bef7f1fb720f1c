package network.mandala.operator.agent.decide.domain;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.domain.DomainProof;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.domain.DnsAnswer;
import network.mandala.webhook.rule.RouteRules;

/**
 * Decides about one domain of an agent from its status and the last DNS answer. Pure.
 *
 * <p>A verified domain survives a DNS outage, and a missing record for a grace period.
 */
public final class DomainRules {

  /** Lookups of an unverified domain back off from this delay. */
  private static final Duration FIRST_RETRY = Duration.ofSeconds(5);

  private static final Duration LONGEST_RETRY = Duration.ofMinutes(10);
  private static final Duration WHILE_MISSING = Duration.ofHours(1);
  private static final Duration WHILE_ASKED = Duration.ofSeconds(30);

  private static final Comparator<Agent> AGE =
      Comparator.<Agent, String>comparing(agent -> agent.getMetadata().getCreationTimestamp())
          .thenComparing(agent -> agent.getMetadata().getUid());

  private final Agent agent;
  private final AgentSettings settings;
  private final OperatorConfig.Domains config;
  private final DomainProof proof;
  private final DomainTarget target;
  private final Instant now;

  /**
   * @param proof null while the project has no ID
   */
  public DomainRules(
      Agent agent, AgentSettings settings, DomainTarget target, DomainProof proof, Instant now) {
    this.agent = agent;
    this.settings = settings;
    this.config = settings.domains();
    this.target = target;
    this.proof = proof;
    this.now = now;
  }

  /**
   * @param answer the last DNS answer; null if there is none
   * @param others agents that also claim the domain
   */
  public DomainDecision decide(String domain, DnsAnswer answer, List<Agent> others) {
    var before = find(agent, domain).filter(status -> status.leadsTo() == target);
    if (RouteRules.isReserved(domain, settings.domain())) {
      return new DomainDecision(
          status(
              domain,
              DomainState.FAILED,
              null,
              null,
              null,
              "Host names under the installation's domain are reserved."),
          DomainDecision.Routing.RESERVED,
          false,
          LONGEST_RETRY);
    }
    var status = config.requireProof() ? prove(domain, before, answer) : admit(domain, before);
    var routing = routing(status, others);
    if (!config.requireProof() || proof == null) {
      return new DomainDecision(status, routing, false, LONGEST_RETRY);
    }
    var wait = wait(status, answer);
    return new DomainDecision(status, routing, wait.isZero(), wait.isZero() ? WHILE_ASKED : wait);
  }

  /** Without required proofs, the first agent to claim a domain gets it. */
  private DomainStatus admit(String domain, Optional<DomainStatus> before) {
    var known =
        before.filter(
            status -> status.state() == DomainState.VERIFIED && status.missingSince() == null);
    return status(
        domain,
        DomainState.VERIFIED,
        known.map(DomainStatus::verifiedAt).orElse(timestamp(now)),
        null,
        known.map(DomainStatus::checkedAt).orElse(null),
        "This installation does not require domain verification.");
  }

  private DomainStatus prove(String domain, Optional<DomainStatus> before, DnsAnswer answer) {
    var known =
        before.orElseGet(
            () ->
                status(
                    domain,
                    DomainState.PENDING,
                    null,
                    null,
                    null,
                    "Checking DNS. " + record(domain)));
    if (proof == null || answer == null || isOlder(answer, known)) {
      return known;
    }
    if (proof.isIn(answer.proofs())) {
      return status(
          domain,
          DomainState.VERIFIED,
          known.state() == DomainState.VERIFIED ? known.verifiedAt() : timestamp(answer.at()),
          null,
          timestamp(answer.at()),
          "The TXT record was found.");
    }
    if (!answer.isAnswered()) {
      return known.state() == DomainState.PENDING
          ? status(
              domain,
              DomainState.PENDING,
              null,
              null,
              known.checkedAt(),
              "The DNS lookup of %s failed: %s. It will be retried. %s"
                  .formatted(DomainProof.recordName(domain), answer.failure(), record(domain)))
          : known;
    }
    return switch (known.state()) {
      case PENDING ->
          status(
              domain,
              DomainState.PENDING,
              null,
              null,
              timestamp(answer.at()),
              "The TXT record was not found. " + record(domain));
      case VERIFIED -> missing(domain, known, answer);
      case FAILED -> expired(domain, answer);
    };
  }

  private DomainStatus missing(String domain, DomainStatus known, DnsAnswer answer) {
    var since = known.missingSince() == null ? timestamp(answer.at()) : known.missingSince();
    var end = Instant.parse(since).plus(config.grace());
    return answer.at().isBefore(end)
        ? status(
            domain,
            DomainState.VERIFIED,
            known.verifiedAt(),
            since,
            timestamp(answer.at()),
            "The TXT record is missing; the domain works until %s. %s"
                .formatted(timestamp(end), record(domain)))
        : expired(domain, answer);
  }

  private DomainStatus expired(String domain, DnsAnswer answer) {
    return status(
        domain,
        DomainState.FAILED,
        null,
        null,
        timestamp(answer.at()),
        "The TXT record is missing, so the domain is no longer routed. " + record(domain));
  }

  private String record(String domain) {
    return proof == null
        ? ""
        : "Create the TXT record %s with the value %s"
            .formatted(DomainProof.recordName(domain), proof.recordValue());
  }

  private static boolean isOlder(DnsAnswer answer, DomainStatus known) {
    return known.checkedAt() != null
        && answer.at().truncatedTo(ChronoUnit.SECONDS).isBefore(Instant.parse(known.checkedAt()));
  }

  private DomainDecision.Routing routing(DomainStatus status, List<Agent> others) {
    if (status.state() != DomainState.VERIFIED) {
      return DomainDecision.Routing.UNVERIFIED;
    }
    boolean taken =
        others.stream()
            .filter(other -> !isSame(other, agent) && !other.isMarkedForDeletion())
            .anyMatch(other -> isBefore(other, status));
    return taken ? DomainDecision.Routing.TAKEN : DomainDecision.Routing.ROUTED;
  }

  /**
   * Only verified claims compete. A present record beats a missing one (the domain was sold), then
   * the earlier verification wins, then the older agent.
   */
  private boolean isBefore(Agent other, DomainStatus mine) {
    var theirs =
        find(other, mine.host())
            .filter(status -> status.state() == DomainState.VERIFIED)
            .orElse(null);
    if (theirs == null) {
      return false;
    }
    if ((theirs.missingSince() == null) != (mine.missingSince() == null)) {
      return theirs.missingSince() == null;
    }
    int order = Instant.parse(theirs.verifiedAt()).compareTo(Instant.parse(mine.verifiedAt()));
    return order == 0 ? AGE.compare(other, agent) < 0 : order < 0;
  }

  /** The time until the next DNS lookup; zero if it is due. */
  private Duration wait(DomainStatus status, DnsAnswer answer) {
    var last =
        answer != null
            ? answer.at()
            : status.checkedAt() == null ? null : Instant.parse(status.checkedAt());
    if (last == null) {
      return Duration.ZERO;
    }
    var wait = Duration.between(now, last.plus(interval(status, answer)));
    return wait.isPositive() ? wait : Duration.ZERO;
  }

  private Duration interval(DomainStatus status, DnsAnswer answer) {
    if (status.state() != DomainState.VERIFIED) {
      return retry(answer);
    }
    if (answer != null && !answer.isAnswered()) {
      return min(config.recheck(), LONGEST_RETRY);
    }
    return status.missingSince() == null
        ? config.recheck()
        : min(min(config.recheck(), config.grace()), WHILE_MISSING);
  }

  /** A spec change resets the backoff, since a user is waiting. */
  private Duration retry(DnsAnswer answer) {
    var status = agent.getStatus();
    boolean changed =
        status == null || !agent.getMetadata().getGeneration().equals(status.observedGeneration());
    if (answer == null || changed) {
      return FIRST_RETRY;
    }
    return min(FIRST_RETRY.multipliedBy(1L << Math.min(answer.times() - 1, 10)), LONGEST_RETRY);
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  /** The status of a domain listed in the spec. Aliases do not count. */
  private static Optional<DomainStatus> find(Agent agent, String domain) {
    return agent.getStatus() == null
        ? Optional.empty()
        : agent.getStatus().domains().stream()
            .filter(status -> status.host().equals(domain) && status.impliedBy() == null)
            .findFirst();
  }

  private static boolean isSame(Agent a, Agent b) {
    return a.getMetadata().getUid().equals(b.getMetadata().getUid());
  }

  private DomainStatus status(
      String host,
      DomainState state,
      String verifiedAt,
      String missingSince,
      String checkedAt,
      String message) {
    return new DomainStatus(
        host, state, verifiedAt, missingSince, checkedAt, message.strip(), null, target, null);
  }

  private static String timestamp(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
