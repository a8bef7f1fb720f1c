package network.mandala.operator.agent.act;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.AgentAction;
import network.mandala.operator.agent.decide.diagnosis.Redaction;
import network.mandala.operator.agent.observe.PodLogs;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the log of an agent's last build to a ConfigMap, because build pods expire after an hour.
 * Best effort: a failure does not block reconciliation.
 */
public final class BuildLogArchiver {

  private static final Logger log = LoggerFactory.getLogger(BuildLogArchiver.class);

  private static final String SUFFIX = "-build-log";
  private static final String COMPONENT = "build-log";

  private static final int LINES_OF_A_STEP = 1000;

  private final KubernetesClient client;
  private final PodLogs logs;

  public BuildLogArchiver(KubernetesClient client) {
    this.client = client;
    this.logs = new PodLogs(client);
  }

  void archive(Agent agent, AgentAction.ArchiveBuildLog action) {
    archive(agent, action.job(), () -> read(action.pod()), action.redaction());
  }

  void archive(Agent agent, String job, Supplier<List<BuildLog.Step>> steps, Redaction redaction) {
    try {
      write(agent, job, BuildLog.of(steps.get(), redaction));
    } catch (KubernetesClientException e) {
      log.warn("Cannot archive the log of build {}: status {}", job, e.getCode());
    }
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
  private void write(Agent agent, String job, String output) {
    client
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName(agent.getMetadata().getName() + SUFFIX)
                .withNamespace(agent.getMetadata().getNamespace())
                .withLabels(
                    Map.of(Labels.MANAGED_BY, Labels.MANDALA, LabelKeys.COMPONENT, COMPONENT))
                .withAnnotations(Map.of(ObjectAnnotations.BUILD, job))
                .withOwnerReferences(
                    new OwnerReferenceBuilder()
                        .withApiVersion(agent.getApiVersion())
                        .withKind(agent.getKind())
                        .withName(agent.getMetadata().getName())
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
