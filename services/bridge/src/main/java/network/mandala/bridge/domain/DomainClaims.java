package network.mandala.bridge.domain;

import java.util.List;
import java.util.Set;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.crds.project.Project;
import network.mandala.domain.DomainProof;
import network.mandala.domain.HostName;
import network.mandala.domain.ProofSearch;
import network.mandala.runtime.http.Refusal;

/**
 * Grants verified domains to projects and releases them. The operator verifies them again.
 *
 * <p>The bridge does not watch other projects' Agents, so a unique key in its table gives each host
 * to one project. A host moves only when the new proof exists and the old one is gone.
 */
public final class DomainClaims {
  private final ProofSearch proofs;
  private final JdbiDomains domains;
  private final AgentDomains agents;
  private final String ownDomain;

  /**
   * @param ownDomain the installation's domain, which cannot be claimed
   */
  public DomainClaims(
      ProofSearch proofs, JdbiDomains domains, AgentDomains agents, String ownDomain) {
    this.proofs = proofs;
    this.domains = domains;
    this.agents = agents;
    this.ownDomain = ownDomain;
  }

  /** The result of a claim. */
  public sealed interface Claim {
    /** The project has it. */
    record Granted(String host) implements Claim {}

    /** Not a valid host name. */
    record NoHost() implements Claim {}

    /** It is below the installation's own domain. */
    record Reserved() implements Claim {}

    /** The TXT record does not exist. */
    record Unproved(String instructions) implements Claim {}

    /** The DNS lookup failed. */
    record Unanswered(String instructions) implements Claim {}

    /** Another project has it, with a valid TXT record. */
    record OfAnother() implements Claim {}

    /** The project has as many as it can have. */
    record TooMany() implements Claim {}
  }

  /** Looks for the proof, for some seconds at most. */
  public Claim claim(Project project, String name, DomainTarget target) {
    var host = HostName.normalise(name);
    if (host.isEmpty()) {
      return new Claim.NoHost();
    }
    return HostName.isWithin(host.get(), ownDomain)
        ? new Claim.Reserved()
        : claim(project, new ProjectDomain(host.get(), target));
  }

  private Claim claim(Project project, ProjectDomain domain) {
    var id = project.getMetadata().getName();
    var proof = proof(id, domain.target());
    var found = proofs.of(domain.host());
    if (!proof.isIn(found.proofs())) {
      var instructions =
          "Create the TXT record %s with the value %s"
              .formatted(DomainProof.recordName(domain.host()), proof.recordValue());
      return found.isAnswered()
          ? new Claim.Unproved(instructions)
          : new Claim.Unanswered(
              "DNS lookup failed: %s. %s".formatted(found.trouble(), instructions));
    }
    return switch (domains.take(id, domain, other -> stands(other, found.proofs()))) {
      case YES -> {
        agents.write(project);
        yield new Claim.Granted(domain.host());
      }
      case BY_ANOTHER -> new Claim.OfAnother();
      case TOO_MANY -> new Claim.TooMany();
    };
  }

  /** The first owner keeps a domain while its TXT record exists. */
  private static boolean stands(String project, Set<String> found) {
    return List.of(DomainTarget.values()).stream()
        .anyMatch(target -> proof(project, target).isIn(found));
  }

  private static DomainProof proof(String project, DomainTarget target) {
    return switch (target) {
      case AGENT -> DomainProof.ofAgent(project);
      case FRONTEND -> DomainProof.ofFrontend(project);
    };
  }

  /** False if the project does not have it. */
  public boolean release(Project project, String name) {
    var host = HostName.normalise(name);
    if (host.isEmpty() || !domains.drop(project.getMetadata().getName(), host.get())) {
      return false;
    }
    agents.write(project, Set.of(host.get()));
    return true;
  }

  /** Most recently verified first. */
  public List<ProjectDomain> of(Project project) {
    return domains.allOf(project.getMetadata().getName());
  }

  /** Claims a domain, and returns its host name or refuses. */
  public String require(Project project, String name, DomainTarget target) {
    return switch (claim(project, name, target)) {
      case Claim.Granted granted -> granted.host();
      case Claim.NoHost none -> throw Refusal.of(400, "The path must end with a host name");
      case Claim.Reserved node ->
          throw Refusal.of(
              409,
              "It is under the provider's own domain, where host names are assigned "
                  + "automatically");
      case Claim.Unproved unproved -> throw Refusal.of(409, unproved.instructions());
      case Claim.Unanswered unanswered -> throw Refusal.of(503, unanswered.instructions());
      case Claim.OfAnother other ->
          throw Refusal.of(
              409,
              "Another project has verified this domain: remove that project's TXT record "
                  + "first");
      case Claim.TooMany many ->
          throw Refusal.of(409, "The project has reached its limit of domains: remove one");
    };
  }
}
