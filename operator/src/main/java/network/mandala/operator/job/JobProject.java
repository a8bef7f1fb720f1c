package network.mandala.operator.job;

import java.util.Objects;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.project.Quota;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.operator.funding.ProjectFunds;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.webhook.rule.NamespaceRules;

/**
 * Whether a project admits jobs. Unlike other workloads, jobs need a known balance but no registry.
 */
sealed interface JobProject {

  record Closed(Problem why) implements JobProject {}

  /**
   * @param id in the ledger
   * @param satoshis the balance; 0 if unknown
   * @param satoshisPerHour recent spending
   * @param runtimeClassName empty for the default
   */
  record Open(
      String name,
      String uid,
      String id,
      long satoshis,
      long satoshisPerHour,
      String runtimeClassName,
      Quota quota)
      implements JobProject {}

  /**
   * @param project null if the namespace has none
   */
  static JobProject of(String namespace, Project project) {
    if (project == null) {
      return new Closed(ProjectGate.noProject(WorkloadKind.JOB, namespace));
    }
    var status = project.getStatus() == null ? ProjectStatus.empty() : project.getStatus();
    var name = project.getMetadata().getName();
    if (project.isMarkedForDeletion()) {
      return new Closed(
          new Problem(InferenceJobReason.QUEUED, NamespaceRules.deleting(name).text()));
    }
    if (ProjectGate.isBlocked(project)) {
      return new Closed(ProjectGate.blocked(WorkloadKind.JOB, name));
    }
    if (status.projectId() == null || FirstDeposit.isAwaited(project)) {
      return wait("Project %s is not ready.".formatted(name));
    }
    var funds = ProjectFunds.of(status);
    if (funds.isSuspended()) {
      return new Closed(
          new Problem(
              InferenceJobReason.PROJECT_SUSPENDED,
              funds.explain(
                  name, "Project %s is suspended. Top it up to start the job.".formatted(name))));
    }
    if (funds.stage() == ProjectFunds.Stage.UNKNOWN) {
      return wait("The balance of project %s is not known yet.".formatted(name));
    }
    var balance = status.balance();
    return new Open(
        name,
        project.getMetadata().getUid(),
        status.projectId(),
        balance == null ? 0 : number(balance.satoshis()),
        balance == null ? 0 : number(balance.satoshisPerHour()),
        Objects.requireNonNullElse(project.getSpec().isolation().runtimeClassName(), ""),
        project.getSpec().quota());
  }

  private static long number(Long value) {
    return value == null ? 0 : value;
  }

  private static Closed wait(String why) {
    return new Closed(new Problem(InferenceJobReason.QUEUED, why + " The job is waiting."));
  }
}
