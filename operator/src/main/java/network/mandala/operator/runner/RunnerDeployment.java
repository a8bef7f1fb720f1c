package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategyBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.runner.Backend;
import network.mandala.crds.runner.SandboxMode;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.project.ProjectNames;
import network.mandala.operator.reconcile.GpuPod;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/** A runner's desired Deployment. It omits replicas, which {@link Autoscaler} decides. */
final class RunnerDeployment {

  private static final int RELEASE_DIGITS = 10;

  private RunnerDeployment() {}

  static Deployment desired(
      Observed observed, ProjectGate.Open project, ModelImageChoice.Image image) {
    int startupSeconds = RunnerContainer.secondsToStart(observed, image);
    var template = template(observed, project, image);
    var release = "r" + Hashes.hex(Serialization.asJson(template), RELEASE_DIGITS);
    template.getMetadata().getLabels().put(LabelKeys.RELEASE, release);
    var metadata = observed.metadata();
    metadata.setAnnotations(new TreeMap<>(image.annotations()));
    metadata.getAnnotations().put(LabelKeys.RELEASE, release);
    return new DeploymentBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withRevisionHistoryLimit(1)
        // Allow time to pull the image as well as to load the model.
        .withProgressDeadlineSeconds(2 * startupSeconds)
        .withStrategy(strategy(observed))
        .withNewSelector()
        .withMatchLabels(selector(observed))
        .endSelector()
        .withTemplate(template)
        .endSpec()
        .build();
  }

  /** Selects the pods of every release. */
  static Map<String, String> selector(Observed observed) {
    return new TreeMap<>(
        Map.of(LabelKeys.RUNNER, observed.name(), LabelKeys.COMPONENT, Labels.COMPONENT_RUNNER));
  }

  static String releaseOf(Deployment deployment) {
    return Labels.annotation(deployment, LabelKeys.RELEASE);
  }

  /** Surges, except with GPUs: a new pod may need the GPU of an old one. */
  private static DeploymentStrategy strategy(Observed observed) {
    boolean gpu = observed.spec().resources().gpu() > 0;
    return new DeploymentStrategyBuilder()
        .withType("RollingUpdate")
        .withNewRollingUpdate()
        .withMaxSurge(gpu ? new IntOrString(0) : new IntOrString("25%"))
        .withMaxUnavailable(new IntOrString(gpu ? 1 : 0))
        .endRollingUpdate()
        .build();
  }

  private static PodTemplateSpec template(
      Observed observed, ProjectGate.Open project, ModelImageChoice.Image image) {
    var labels = Labels.ofRunner(observed.projectName(), observed.name());
    labels.put(LabelKeys.COMPONENT, Labels.COMPONENT_RUNNER);
    if (observed.spec().sandbox().mode() == SandboxMode.RESTRICTED) {
      labels.put(LabelKeys.SANDBOX, Labels.RESTRICTED);
    }
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .withSpec(pod(observed, project, image))
        .build();
  }

  private static PodSpec pod(
      Observed observed, ProjectGate.Open project, ModelImageChoice.Image image) {
    var resources = observed.spec().resources();
    var pod =
        new PodSpecBuilder()
            .withServiceAccountName(ProjectNames.SERVICE_ACCOUNT)
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(RunnerContainer.gracePeriodSeconds(observed.spec()))
            .withSecurityContext(RestrictedSecurityContext.pod().withRunAsNonRoot(true).build())
            .withTopologySpreadConstraints(
                new TopologySpreadConstraintBuilder()
                    .withMaxSkew(1)
                    .withTopologyKey("kubernetes.io/hostname")
                    .withWhenUnsatisfiable("ScheduleAnyway")
                    .withNewLabelSelector()
                    .withMatchLabels(selector(observed))
                    .endLabelSelector()
                    .withMatchLabelKeys("pod-template-hash")
                    .build());
    if (observed.spec().backend() == Backend.VLLM) {
      VllmPod.addTo(pod, observed, image);
    } else {
      addRunner(pod, observed, image);
    }
    var runtimeClass = runtimeClass(observed, project);
    if (!runtimeClass.isEmpty()) {
      pod.withRuntimeClassName(runtimeClass);
    }
    if (resources.gpu() > 0) {
      pod.withTolerations(GpuPod.toleration(Gpus.resourceOf(resources)));
    }
    var nodes = Gpus.largeEnough(resources);
    if (!nodes.isEmpty()) {
      pod.withNewAffinity()
          .withNewNodeAffinity()
          .withNewRequiredDuringSchedulingIgnoredDuringExecution()
          .withNodeSelectorTerms(nodes)
          .endRequiredDuringSchedulingIgnoredDuringExecution()
          .endNodeAffinity()
          .endAffinity();
    }
    return pod.build();
  }

  private static void addRunner(
      PodSpecBuilder pod, Observed observed, ModelImageChoice.Image image) {
    pod.withContainers(RunnerContainer.desired(observed, image))
        .addNewVolume()
        .withName("tmp")
        .withNewEmptyDir()
        .withSizeLimit(Quantity.parse("256Mi"))
        .endEmptyDir()
        .endVolume();
    ModelVolume.of(observed.spec().model()).ifPresent(model -> pod.addToVolumes(model.volume()));
  }

  /** The project's isolation takes precedence. */
  private static String runtimeClass(Observed observed, ProjectGate.Open project) {
    var ofProject = project.runtimeClassName();
    return GpuPod.runtimeClass(
        ofProject.isEmpty() ? observed.settings().inference().runtimeClassName() : ofProject,
        observed.spec().resources().gpu() > 0,
        observed.settings().gpuRuntimeClassName());
  }
}
