package network.mandala.operator.agent.plan;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.kubernetes.agent.AgentClaim;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;

/** Finds volumes that hold more than their size, which is possible where they are folders. Pure. */
public final class OverfullVolumes {
  /** Databases allocate logs of this order, however small their volume is. */
  private static final long LEAST_TOLERANCE_MIB = 512;

  private static final BigDecimal MEBIBYTE = BigDecimal.valueOf(1 << 20);

  private OverfullVolumes() {}

  /** Whether it is over its size by more than a tenth, and by more than the least tolerance. */
  public static boolean isOverfull(AgentClaim claim) {
    long size = claim.size().getNumericalAmount().divideToIntegralValue(MEBIBYTE).longValue();
    return !claim.isRemoved() && usedMib(claim) - size > Math.max(size / 10, LEAST_TOLERANCE_MIB);
  }

  /** Whether one-off pods may run. They let a tenant delete files, but also write more. */
  public static boolean allowsCleanup(Observed observed, ProjectGate.Open project) {
    var quota = Quantity.parse(project.quota().storage()).getNumericalAmount();
    return overfull(observed)
        .allMatch(
            claim -> MEBIBYTE.multiply(BigDecimal.valueOf(usedMib(claim))).compareTo(quota) <= 0);
  }

  static Optional<Problem> problem(Observed observed, ProjectGate.Open project) {
    var remedy =
        allowsCleanup(observed, project)
            ? "Raise the size, or delete files with 'mandala agent run'. The agent then resumes automatically."
            : "That is more than the project's storage quota: ask the provider to raise it, or delete the agent and purge its data.";
    return overfull(observed)
        .findFirst()
        .map(
            claim ->
                new Problem(
                    AgentReason.VOLUME_OVERFULL,
                    "Stopped, with its data kept: volume %s holds %dMi, but its size is %s%s. %s"
                        .formatted(
                            claim.name(),
                            usedMib(claim),
                            claim.size(),
                            claim
                                .annotation(AgentClaim.GROWTH_FAILURE)
                                .map(" and cannot grow (%s)"::formatted)
                                .orElse(""),
                            remedy)));
  }

  private static Stream<AgentClaim> overfull(Observed observed) {
    return observed.volumes().all().stream()
        .filter(claim -> observed.settings().stopsOverfullVolumes() && isOverfull(claim));
  }

  private static long usedMib(AgentClaim claim) {
    return claim
        .annotation(AgentClaim.USED_MIB)
        .filter(text -> text.matches("[0-9]{1,15}"))
        .map(Long::parseLong)
        .orElse(0L);
  }
}
