package network.mandala.operator.funding;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.operator.reconcile.Conditions;

/** A blocked project is never reclaimed, and gets its whole period again after the block. Pure. */
final class ReclaimPeriod {
  /** The start of a period that is not running. */
  static final Instant NEVER = Instant.MAX;

  private ReclaimPeriod() {}

  static Instant earliestStart(Project project, ProjectStatus before, Instant now) {
    if (project.getSpec().block() != null) {
      return NEVER;
    }
    return StatusConditions.find(before.conditions(), ProjectCondition.BLOCKED.word())
        .map(
            blocked ->
                Conditions.TRUE.equals(blocked.getStatus())
                    ? now.truncatedTo(ChronoUnit.SECONDS)
                    : Instant.parse(blocked.getLastTransitionTime()))
        .orElse(Instant.EPOCH);
  }
}
