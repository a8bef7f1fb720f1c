package network.mandala.operator.agent.decide.observed;

import java.time.Duration;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainStatus;

/**
 * The decision about one domain of an agent.
 *
 * @param status the entry for the agent's status
 * @param certificateFailed whether issuing its certificate failed
 * @param authorityAway whether the certificate authority is unreachable
 * @param overdue whether a DNS lookup is due
 * @param recheck when to decide again if no event arrives
 */
public record DomainDecision(
    DomainStatus status,
    Routing routing,
    boolean certificateFailed,
    boolean authorityAway,
    boolean overdue,
    Duration recheck) {

  public DomainDecision(DomainStatus status, Routing routing, boolean overdue, Duration recheck) {
    this(status, routing, false, false, overdue, recheck);
  }

  /** Whether the domain is routed to the agent. */
  public enum Routing {
    ROUTED,
    /** The project's ownership is not verified. */
    UNVERIFIED,
    /** Another agent has it. */
    TAKEN,
    /** It is under the installation's own domain. */
    RESERVED
  }

  /** Whether it is an alias. Conditions report only its domain. */
  public boolean isImplied() {
    return status.impliedBy() != null;
  }

  public DomainDecision with(DomainSharing sharing) {
    return new DomainDecision(
        status.withSharing(sharing), routing, certificateFailed, authorityAway, overdue, recheck);
  }

  public String host() {
    return status.host();
  }
}
