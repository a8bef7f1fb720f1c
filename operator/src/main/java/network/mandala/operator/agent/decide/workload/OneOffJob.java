package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.reconcile.Labels;

/** A pod that only waits, so that a tenant can run commands in it. No Service selects it. */
public final class OneOffJob {
  private static final long LONGEST_SECONDS = 24 * 3600;
  private static final List<String> WAIT =
      List.of("/bin/sh", "-c", "trap 'exit 0' TERM; sleep " + LONGEST_SECONDS + " & wait $!");

  private OneOffJob() {}

  /** With the release's image, variables and volume. */
  public static Job ofRelease(AgentPod release, OneOff request) {
    return of(release.agent(), request, beside(release), release.accessLabels());
  }

  /** The pod of a release, placed where it can mount the volume. */
  static PodSpec beside(AgentPod release) {
    if (release.shared().isInGroup()) {
      return release.spec();
    }
    var pod =
        new PodSpecBuilder(release.spec())
            .withTopologySpreadConstraints(List.of())
            .withAffinity(null);
    if (release.target().content().hasVolume()) {
      pod.withAffinity(nearProgram(release.agent()));
    }
    return pod.build();
  }

  /** The volume may be attached to the node of the agent's pod. */
  static Affinity nearProgram(AgentNames agent) {
    return new AffinityBuilder()
        .withNewPodAffinity()
        .addNewPreferredDuringSchedulingIgnoredDuringExecution()
        .withWeight(100)
        .withNewPodAffinityTerm()
        .withTopologyKey("kubernetes.io/hostname")
        .withNewLabelSelector()
        .withMatchLabels(agent.selector(Labels.COMPONENT_AGENT))
        .endLabelSelector()
        .endPodAffinityTerm()
        .endPreferredDuringSchedulingIgnoredDuringExecution()
        .endPodAffinity()
        .build();
  }

  public static Job of(
      AgentNames agent, OneOff request, PodSpec pod, Map<String, String> moreLabels) {
    var labels = Labels.ofAgent(agent.project(), agent.name());
    labels.putAll(moreLabels);
    labels.put(LabelKeys.COMPONENT, PodLabels.COMPONENT_ONE_OFF);
    labels.put(LabelKeys.ONE_OFF, request.id());
    return job(
        agent.metadata(OneOff.jobName(agent.name(), request.id())),
        labels,
        pod,
        WAIT,
        LONGEST_SECONDS);
  }

  /** Runs a command once, in place of the program. */
  static Job job(
      ObjectMeta metadata,
      Map<String, String> labels,
      PodSpec pod,
      List<String> command,
      long deadlineSeconds) {
    var once =
        new PodSpecBuilder(pod)
            .withTerminationGracePeriodSeconds(5L)
            .editFirstContainer()
            .withCommand(command)
            .withArgs(List.of())
            .withPorts(List.of())
            .withStartupProbe(null)
            .withReadinessProbe(null)
            .withLivenessProbe(null)
            .withLifecycle(null)
            .endContainer()
            .build();
    return job(metadata, labels, once, deadlineSeconds);
  }

  /** Runs the pod as it is, once. */
  static Job job(
      ObjectMeta metadata, Map<String, String> labels, PodSpec pod, long deadlineSeconds) {
    return new JobBuilder()
        .withNewMetadataLike(metadata)
        .withLabels(labels)
        .endMetadata()
        .withNewSpec()
        .withBackoffLimit(0)
        .withActiveDeadlineSeconds(deadlineSeconds)
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .withSpec(pod.edit().withRestartPolicy("Never").build())
        .endTemplate()
        .endSpec()
        .build();
  }
}
