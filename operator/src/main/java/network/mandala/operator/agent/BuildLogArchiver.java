package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.diagnosis.PodLogs;
import network.mandala.operator.agent.diagnosis.Redaction;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.plan.AgentPlan;
import network.mandala.operator.agent.plan.BuildStep;
import network.mandala.operator.agent.plan.Builds;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the log of an agent's last build to a ConfigMap, because build pods expire after an hour.
 * Best effort: a failure does not block reconciliation.
 */
final class BuildLogArchiver {

  private static final Logger log = LoggerFactory.getLogger(BuildLogArchiver.class);

  private static final String SUFFIX = "-build-log";
  private static final String COMPONENT = "build-log";

  private static final int LINES_OF_A_STEP = 1000;

  private final KubernetesClient client;
  private final PodLogs logs;

  BuildLogArchiver(KubernetesClient client) {
    this.client = client;
    this.logs = new PodLogs(client);
  }

  void archive(AgentPlan plan, Observed observed) {
    var job = ended(plan.build(), observed);
    if (job.isEmpty()) {
      return;
    }
    var pod =
        observed.podsOf(Labels.COMPONENT_BUILD).stream()
            .filter(candidate -> isOf(candidate, job.get()))
            .max(Comparator.comparing(candidate -> candidate.getMetadata().getCreationTimestamp()));
    if (pod.isEmpty()) {
      return;
    }
    try {
      write(observed, job.get(), BuildLog.of(read(pod.get()), Redaction.of(observed)));
    } catch (KubernetesClientException e) {
      log.warn("Cannot archive the log of build {}: status {}", job.get(), e.getCode());
    }
  }

  /** For a build that had no pod. */
  void archive(Observed observed, String build, String output) {
    try {
      write(observed, build, output);
    } catch (KubernetesClientException e) {
      log.warn("Cannot archive the log of build {}: status {}", build, e.getCode());
    }
  }

  /** The Job of a finished build that the status still lists as running. */
  private static Optional<String> ended(BuildStep step, Observed observed) {

    var known = observed.status().build();
    return switch (step) {
      case BuildStep.Releasing releasing -> ended(releasing.built(), observed);
      case BuildStep.Done done ->
          known != null && known.image() == null && done.target().buildKey().equals(known.key())
              ? Optional.of(BuildInput.jobName(observed.name(), known.key()))
              : Optional.empty();
      case BuildStep.Stopped stopped -> {
        var recorded = Builds.recorded(observed.builds(), stopped.input());
        yield recorded == null || recorded.finishedAt() == null
            ? Optional.of(stopped.input().jobName())
            : Optional.empty();
      }
      case BuildStep.None none -> Optional.empty();
      case BuildStep.Unprepared unprepared -> Optional.empty();
      case BuildStep.Underway underway -> Optional.empty();
      case BuildStep.Again again -> Optional.empty();
      case BuildStep.Unresolved unresolved -> Optional.empty();
      case BuildStep.Refused refused -> Optional.empty();
    };
  }

  private static boolean isOf(Pod pod, String job) {
    return pod.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> job.equals(owner.getName()));
  }

  private List<BuildLog.Step> read(Pod pod) {
    return Stream.concat(
            pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
        .map(Container::getName)
        .filter(container -> hasRun(pod, container))
        .map(container -> new BuildLog.Step(container, read(pod, container)))
        .toList();
  }

  private static boolean hasRun(Pod pod, String container) {
    return Jobs.containers(pod)
        .anyMatch(
            status ->
                status.getName().equals(container) && status.getState().getTerminated() != null);
  }

  private String read(Pod pod, String container) {
    var output = logs.of(pod, container).tailingLines(LINES_OF_A_STEP).getLog();
    return output == null ? "" : output;
  }

  /** Has no child labels, so it is neither cached nor repaired. */
  private void write(Observed observed, String job, String output) {
    var agent = observed.agent();
    client
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName(observed.name() + SUFFIX)
                .withNamespace(observed.namespace())
                .withLabels(
                    Map.of(Labels.MANAGED_BY, Labels.MANDALA, LabelKeys.COMPONENT, COMPONENT))
                .withAnnotations(Map.of(ObjectAnnotations.BUILD, job))
                .withOwnerReferences(
                    new OwnerReferenceBuilder()
                        .withApiVersion(agent.getApiVersion())
                        .withKind(agent.getKind())
                        .withName(observed.name())
                        .withUid(agent.getMetadata().getUid())
                        .build())
                .endMetadata()
                .withData(Map.of("log", output))
                .build())
        .fieldManager(Labels.FIELD_MANAGER)
        .forceConflicts()
        .serverSideApply();
    log.info("Archived the log of build {}", job);
  }
}
