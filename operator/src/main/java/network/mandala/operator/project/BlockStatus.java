package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.operator.reconcile.Conditions;

/** How a block shows in a project's conditions. Pure. */
final class BlockStatus {
  private static final String BLOCKED = ProjectCondition.BLOCKED.word();
  private static final String READY = ProjectCondition.READY.word();

  private BlockStatus() {}

  /** Adds Blocked, and lets a block be the reason for Ready. */
  static List<Condition> apply(Project project, ProjectStatus before, List<Condition> decided) {
    var words = ProjectBlock.describe(project);
    if (words.isPresent()) {
      var reason = ProjectReason.BLOCKED.word();
      return Stream.concat(
              Stream.of(
                  Conditions.of(READY, Conditions.FALSE, reason, words.get()),
                  Conditions.of(BLOCKED, Conditions.TRUE, reason, words.get())),
              decided.stream().filter(condition -> !READY.equals(condition.getType())))
          .toList();
    }
    var lifted =
        StatusConditions.find(before.conditions(), BLOCKED)
            .map(
                _ ->
                    Conditions.of(
                        BLOCKED,
                        Conditions.FALSE,
                        ProjectReason.UNBLOCKED.word(),
                        "The block was lifted."));
    return Stream.concat(decided.stream(), lifted.stream()).toList();
  }
}
