package network.mandala.operator.funding;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.kubernetes.tenant.ProjectAddress;
import network.mandala.ledger.project.AccountConflict;

/**
 * Why a Project does not get the account of its ID or the hosts of its name, and what the provider
 * can do. Pure.
 */
public record AccountRefusal(ProjectReason reason, String message) {
  /** The refusal that the Project's status reports. */
  public static Optional<AccountRefusal> findReported(Project project) {
    var status = Objects.requireNonNullElseGet(project.getStatus(), ProjectStatus::empty);
    for (var condition : status.conditions()) {
      for (var reason :
          List.of(ProjectReason.ACCOUNT_CLOSED, ProjectReason.ACCOUNT_ON_OTHER_NETWORK)) {
        if (reason.word().equals(condition.getReason())) {
          return Optional.of(new AccountRefusal(reason, condition.getMessage()));
        }
      }
    }
    return Optional.empty();
  }

  /** A name that could be another project's address must be checked before it gets hosts. */
  static Optional<AccountRefusal> findDuringOutage(Project project) {
    var status = Objects.requireNonNullElseGet(project.getStatus(), ProjectStatus::empty);
    boolean isUnchecked =
        ProjectAddress.isLabel(project.getMetadata().getName())
            && !StatusConditions.isTrue(
                status.conditions(), ProjectCondition.NAMESPACE_READY.word());
    var waits =
        new AccountRefusal(
            ProjectReason.LEDGER_UNAVAILABLE,
            "The name has the form of a readable address, and the ledger cannot say now whether another project has it. Retrying.");
    return findReported(project).or(() -> Optional.of(waits).filter(_ -> isUnchecked));
  }

  static AccountRefusal ofTakenAddress(String name) {
    return new AccountRefusal(
        ProjectReason.INVALID_SPEC,
        "metadata.name: %s is or was the readable address of another project. Delete this Project, and create one with another name."
            .formatted(name));
  }

  /** Whether the provider has asked to give this very Project the closed account of its ID. */
  static boolean isReopenRequested(Project project) {
    var metadata = project.getMetadata();
    return metadata.getAnnotations() != null
        && metadata
            .getUid()
            .equals(metadata.getAnnotations().get(ResourceAnnotations.REOPEN_ACCOUNT));
  }

  static AccountRefusal of(AccountConflict conflict, Project project, String projectId) {
    var metadata = project.getMetadata();
    return switch (conflict) {
      case CLOSED ->
          new AccountRefusal(
              ProjectReason.ACCOUNT_CLOSED,
              "Account %s was closed when a project with this ID was deleted. Delete this Project, and create one with a new ID. To give this one the old balance instead, check its members, and run: kubectl annotate --overwrite projects.mandala.network %s %s=%s"
                  .formatted(
                      projectId,
                      metadata.getName(),
                      ResourceAnnotations.REOPEN_ACCOUNT,
                      metadata.getUid()));
      case OTHER_NETWORK ->
          new AccountRefusal(
              ProjectReason.ACCOUNT_ON_OTHER_NETWORK,
              "Account %s is not on %snet, and an account never changes its network. Delete this Project, and create it with the other spec.network or with a new ID."
                  .formatted(
                      projectId, project.getSpec().network().name().toLowerCase(Locale.ROOT)));
    };
  }
}
