package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.operator.reconcile.Conditions;

/** Selects the transitions of a project that become events. */
final class ProjectEvents {

  private static final Set<String> NORMAL_REASONS =
      Set.of(
          ProjectReason.READY.word(),
          ProjectReason.FUNDED.word(),
          ProjectReason.DELETING.word(),
          ProjectReason.AWAITING_DEPOSIT.word());

  private ProjectEvents() {}

  /**
   * Transitions of Ready and Funded. Funded is skipped if Ready has the same reason, or if a new
   * project starts out funded.
   */
  static List<Condition> between(ProjectStatus before, ProjectStatus now) {
    var ready =
        Conditions.transition(before.conditions(), now.conditions(), ProjectCondition.READY);
    var funded =
        Conditions.transition(before.conditions(), now.conditions(), ProjectCondition.FUNDED)
            .stream()
            .filter(
                condition ->
                    ready.stream()
                        .noneMatch(same -> same.getReason().equals(condition.getReason())))
            .filter(
                condition ->
                    !condition.getReason().equals(ProjectReason.FUNDED.word())
                        || StatusConditions.find(before.conditions(), condition.getType())
                            .isPresent());
    return Stream.concat(ready.stream(), funded).toList();
  }

  static boolean isWarning(Condition condition) {
    return !NORMAL_REASONS.contains(condition.getReason());
  }
}
