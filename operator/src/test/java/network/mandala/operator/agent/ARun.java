package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.reconcile.Labels;

/** A run of an agent with a schedule, as the cluster describes it. */
public final class ARun {

  private static final String NAME = "hello-29500000";

  private ARun() {}

  /** */
  public static Job in(String condition) {
    return new JobBuilder()
        .withNewMetadata()
        .withName(NAME)
        .withNamespace("mandala-project-demo")
        .withCreationTimestamp("2026-03-01T07:00:00Z")
        .withLabels(Map.of(LabelKeys.AGENT, "hello", LabelKeys.COMPONENT, Labels.COMPONENT_AGENT))
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType(condition)
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  public static Pod pod(Target target, int exitCode, String lastLines) {
    var pod = APod.of(target).ended(exitCode, lastLines).pod();
    pod.getStatus().setPhase(exitCode == 0 ? "Succeeded" : "Failed");
    return ofJob(pod);
  }

  public static Pod waiting(Target target, String reason) {
    return ofJob(APod.of(target).waiting(reason, "").pod());
  }

  public static Pod evicted(Target target, String message) {
    return ofJob(APod.of(target).evicted(AnAgent.NOW, message).pod());
  }

  private static Pod ofJob(Pod pod) {
    pod.getMetadata().getLabels().put("batch.kubernetes.io/job-name", NAME);
    return pod;
  }
}
