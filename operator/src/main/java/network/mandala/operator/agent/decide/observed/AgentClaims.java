package network.mandala.operator.agent.decide.observed;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.metadata.ObjectAnnotations;

/** Chooses which claims an agent uses, among those that its name has had. Pure. */
public record AgentClaims(String agentUid, List<AgentClaim> all) {

  /** One that is to be restored, else the one in use, else a removed one that returns by itself. */
  public Optional<AgentClaim> find(String baseName) {
    return newest(baseName, claim -> claim.isRequested(AgentClaim.RESTORE))
        .or(() -> newest(baseName, claim -> !claim.isRemoved()))
        .or(() -> newest(baseName, this::returns));
  }

  /** The name of the chosen claim, or a free one. */
  public String nameFor(String baseName) {
    return find(baseName)
        .map(AgentClaim::name)
        .orElseGet(
            () -> {
              var taken = all.stream().map(AgentClaim::name).collect(Collectors.toSet());
              var name = baseName;
              for (int number = 2; taken.contains(name); number++) {
                name = baseName + "." + number;
              }
              return name;
            });
  }

  private Optional<AgentClaim> newest(String baseName, Predicate<AgentClaim> condition) {
    return all.stream()
        .filter(claim -> claim.baseName().equals(baseName))
        .filter(claim -> !(claim.isRemoved() && claim.claim().isMarkedForDeletion()))
        .filter(condition)
        .max(Comparator.comparing(AgentClaim::removedAt));
  }

  private boolean returns(AgentClaim claim) {
    return !claim.isRequested(AgentClaim.PURGE)
        && claim.annotation(ObjectAnnotations.REPLACED_BY).isEmpty()
        && (claim.annotation(ObjectAnnotations.RETAIN).isPresent()
            || claim
                .annotation(ObjectAnnotations.RETURNS_TO)
                .filter(uid -> uid.equals(agentUid))
                .isPresent());
  }
}
