package network.mandala.operator.agent.decide.data;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.ObservedJobs;
import network.mandala.operator.agent.decide.release.AgentSecrets;
import network.mandala.operator.database.DatabaseBackups;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.PodProblem;
import network.mandala.operator.reconcile.SchedulerMessage;

/**
 * The Jobs that work on data: release commands, backups and restores. Each is created suspended,
 * recorded in its Agent, and only then resumed. So no crash can make one run twice. A started
 * request is marked in an annotation, because other backup tools drop statuses. Pure.
 */
public final class DataJobs {
  /** Selects them among the Jobs of a namespace. */
  public static final String SELECTOR =
      "%s,%s in (%s,%s)"
          .formatted(
              Labels.AGENT_CHILDREN_SELECTOR,
              LabelKeys.COMPONENT,
              PodLabels.COMPONENT_RELEASE,
              Labels.COMPONENT_DATABASE_JOB);

  private DataJobs() {}

  /** Whether the Job or pod is one of them. */
  public static boolean includes(HasMetadata object) {
    return isReleaseCommand(object)
        || Labels.COMPONENT_DATABASE_JOB.equals(Labels.label(object, LabelKeys.COMPONENT));
  }

  public static boolean isReleaseCommand(HasMetadata object) {
    return PodLabels.COMPONENT_RELEASE.equals(Labels.label(object, LabelKeys.COMPONENT));
  }

  public static boolean isOpen(Job job) {
    return !Jobs.isFinished(job) && !job.isMarkedForDeletion();
  }

  public static boolean hasBegun(ObservedJobs observed, Job job) {
    return isOpen(job) && !Jobs.isSuspended(job) && !isStuck(observed, job);
  }

  /** It has run nothing, and something keeps it from starting. It may give way to other work. */
  public static boolean isStuck(ObservedJobs observed, Job job) {
    if (!isOpen(job) || Jobs.isSuspended(job)) {
      return false;
    }
    var status = Objects.requireNonNullElseGet(job.getStatus(), JobStatus::new);
    boolean isRetry = LiveDeployment.orZero(status.getFailed()) > 0;
    var pods = pods(observed, job).toList();
    if (pods.isEmpty()) {
      return !isRetry
          && LiveDeployment.orZero(status.getActive()) == 0
          && QuotaDiagnosis.ofJob(observed, job, "").isPresent();
    }
    // A drain deletes the pod of an attempt, which may have left the data half restored.
    return pods.stream().allMatch(DataJobs::cannotStart) && !(isRetry && isRestore(observed, job));
  }

  private static boolean isRestore(ObservedJobs observed, Job job) {
    return DatabaseEngine.parse(Labels.label(job, LabelKeys.DATABASE))
        .filter(
            engine -> DatabaseBackups.isRestoreOf(DatabaseInput.name(observed.name(), engine), job))
        .isPresent();
  }

  /** The pod of a deleted Job has some seconds to end. */
  public static Stream<Pod> endingPods(ObservedJobs observed) {
    return observed.pods().stream()
        .filter(
            pod ->
                includes(pod)
                    && pod.getStatus() != null
                    && "Running".equals(pod.getStatus().getPhase()))
        .filter(pod -> observed.jobs().stream().noneMatch(job -> Jobs.belongsTo(pod, job)));
  }

  public static Stream<Pod> pods(ObservedJobs observed, Job job) {
    return observed.pods().stream().filter(pod -> Jobs.belongsTo(pod, job));
  }

  /** Whether it reads the Secret of this database. */
  public static boolean uses(Job job, String database) {
    return uses(job.getSpec().getTemplate().getSpec(), database);
  }

  public static boolean hasEnded(Pod pod) {
    return pod.getStatus() != null
        && List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase());
  }

  public static boolean uses(PodSpec pod, String database) {
    return pod.getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(AgentSecrets::isReference)
        .anyMatch(variable -> variable.getValueFrom().getSecretKeyRef().getName().equals(database));
  }

  private static boolean cannotStart(Pod pod) {
    return pod.getStatus() != null
        && "Pending".equals(pod.getStatus().getPhase())
        && (SchedulerMessage.of(pod).isPresent()
            || PodProblem.findNetworkError(pod).isPresent()
            || Jobs.containers(pod)
                .flatMap(container -> PodProblem.of(container).stream())
                .anyMatch(
                    problem ->
                        problem instanceof PodProblem.ImagePullFailed
                            || problem instanceof PodProblem.Misconfigured));
  }
}
