package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.PodSecurity;
import network.mandala.crds.reference.EnvSource;
import network.mandala.crds.spore.Colour;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.project.ProjectNames;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/**
 * The desired blue or green Deployment. It omits replicas, which {@link SporeScale} or an
 * autoscaler sets.
 */
final class SporeDeployment {

  static final String CONTAINER = "spore";

  private static final String FOLDER = "/app";
  private static final String TRUST_FOLDER = "/etc/mandala/trust";
  private static final String HEALTH = "/health";

  /** A terminating pod keeps serving until its endpoints are removed. */
  private static final long PRE_STOP_SECONDS = 5;

  private static final long SHUTDOWN_SECONDS = 30;

  /** A busy machine is slow to answer, and a pod that fails its probe leaves its Service. */
  private static final int PROBE_TIMEOUT_SECONDS = 5;

  private SporeDeployment() {}

  static Deployment desired(Observed observed, ProjectGate.Open project, Target target) {
    var metadata = observed.metadata(nameOf(observed, target.color()));
    metadata.getLabels().put(LabelKeys.COLOUR, ColorSet.word(target.color()));
    metadata.setAnnotations(annotations(target));
    return new DeploymentBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withRevisionHistoryLimit(1)
        .withProgressDeadlineSeconds((int) observed.settings().rolloutTimeout().toSeconds() + 1)
        .withNewStrategy()
        .withType("RollingUpdate")
        .withNewRollingUpdate()
        .withNewMaxSurge("25%")
        .withNewMaxUnavailable(0)
        .endRollingUpdate()
        .endStrategy()
        .withNewSelector()
        .withMatchLabels(selector(observed, target.color()))
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(podLabels(observed, target))
        .endMetadata()
        .withSpec(pod(observed, project, target))
        .endTemplate()
        .endSpec()
        .build();
  }

  static String nameOf(Observed observed, Colour color) {
    return observed.name() + "-" + ColorSet.word(color);
  }

  /** Selects the pods of one set, of whatever release. */
  static Map<String, String> selector(Observed observed, Colour color) {
    return new TreeMap<>(
        Map.of(LabelKeys.SPORE, observed.name(), LabelKeys.COLOUR, ColorSet.word(color)));
  }

  private static Map<String, String> annotations(Target target) {
    var annotations = new TreeMap<String, String>();
    annotations.put(LabelKeys.RELEASE, target.release().id());
    annotations.put(ObjectAnnotations.LAUNCHED_AT, target.launchedAt());
    if (target.role() == Target.Role.FAILED) {
      annotations.put(ObjectAnnotations.FAILURE, target.failure());
      annotations.put(
          ObjectAnnotations.FAILED_GENERATION, String.valueOf(target.failedGeneration()));
    }
    return annotations;
  }

  private static Map<String, String> podLabels(Observed observed, Target target) {
    var labels = Labels.ofSpore(observed.projectName(), observed.name());
    labels.put(LabelKeys.COMPONENT, Labels.COMPONENT_SPORE);
    labels.put(LabelKeys.COLOUR, ColorSet.word(target.color()));
    labels.put(LabelKeys.RELEASE, target.release().id());
    labels.putAll(SporeTelemetry.labels(target.release()));
    return labels;
  }

  private static PodSpec pod(Observed observed, ProjectGate.Open project, Target target) {
    var pod =
        new PodSpecBuilder()
            .withServiceAccountName(ProjectNames.SERVICE_ACCOUNT)
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(PRE_STOP_SECONDS + SHUTDOWN_SECONDS)
            .withTopologySpreadConstraints(spread(observed, target.color()))
            .withSecurityContext(
                RestrictedSecurityContext.pod()
                    .withRunAsNonRoot(project.podSecurity() == PodSecurity.RESTRICTED ? true : null)
                    .build())
            .withContainers(container(observed, target.release()))
            .withVolumes(volumes(observed))
            .addAllToVolumes(SporeFiles.volumes(target.release().files()));
    if (!project.runtimeClassName().isEmpty()) {
      pod.withRuntimeClassName(project.runtimeClassName());
    }
    return pod.build();
  }

  private static Container container(Observed observed, Release release) {
    var bundle = release.bundle();
    var command = new ArrayList<String>();
    command.add(literal(FOLDER + "/" + bundle.command()));
    bundle.args().forEach(argument -> command.add(literal(argument)));
    var container =
        new ContainerBuilder()
            .withName(CONTAINER)
            .withImage(bundle.image())
            .withImagePullPolicy("IfNotPresent")
            .withCommand(command)
            .withWorkingDir(FOLDER)
            .addNewPort()
            .withName("http")
            .withContainerPort(release.port())
            .withProtocol("TCP")
            .endPort()
            .withEnvFrom(release.envFrom().stream().map(SporeDeployment::envFrom).toList())
            .withEnv(SporeTelemetry.variables(observed, release))
            .addAllToEnv(env(observed, release))
            .withNewResources()
            .addToRequests("cpu", cpu(release))
            .addToRequests("memory", memory(release))
            .addToLimits("cpu", cpu(release))
            .addToLimits("memory", memory(release))
            .endResources()
            .withStartupProbe(
                probe(release)
                    .withPeriodSeconds(1)
                    .withFailureThreshold(release.startupSeconds())
                    .build())
            .withReadinessProbe(probe(release).withPeriodSeconds(1).withFailureThreshold(3).build())
            .withLivenessProbe(probe(release).withPeriodSeconds(5).withFailureThreshold(6).build())
            .withNewLifecycle()
            .withNewPreStop()
            .withNewSleep(PRE_STOP_SECONDS)
            .endPreStop()
            .endLifecycle()
            // The last lines of a program that crashed are in its pod's status.
            .withTerminationMessagePolicy("FallbackToLogsOnError")
            .withSecurityContext(
                RestrictedSecurityContext.container()
                    .withReadOnlyRootFilesystem(bundle.readOnlyFs())
                    .build())
            .withVolumeMounts(mounts(observed))
            .addAllToVolumeMounts(SporeFiles.mounts(release.files()));
    SporeProfile.apply(release.profile(), container);
    return container.build();
  }

  private static ProbeBuilder probe(Release release) {
    return new ProbeBuilder()
        .withTimeoutSeconds(PROBE_TIMEOUT_SECONDS)
        .withNewHttpGet()
        .withPath(HEALTH)
        .withNewPort(release.port())
        .endHttpGet();
  }

  /** Precedence: PORT, the signed variables, {@code envFrom}. */
  private static List<EnvVar> env(Observed observed, Release release) {
    var variables = new TreeMap<>(release.bundle().env());
    if (observed.settings().trustBundle()) {
      variables.putIfAbsent("SSL_CERT_FILE", TRUST_FOLDER + "/" + ProjectNames.TRUST_KEY);
    }
    variables.remove("PORT");
    return Stream.concat(
            variables.entrySet().stream().map(each -> variable(each.getKey(), each.getValue())),
            Stream.of(new EnvVar("PORT", String.valueOf(release.port()), null)))
        .toList();
  }

  /** The API server does not keep an empty value. */
  private static EnvVar variable(String name, String value) {
    return new EnvVar(name, value.isEmpty() ? null : literal(value), null);
  }

  /** Escapes {@code $(NAME)}, so that Kubernetes does not expand signed text. */
  static String literal(String text) {
    return text.replace("$", "$$");
  }

  private static EnvFromSource envFrom(EnvSource source) {
    return source.secretRef() != null
        ? new EnvFromSourceBuilder()
            .withNewSecretRef()
            .withName(source.secretRef().name())
            .endSecretRef()
            .build()
        : new EnvFromSourceBuilder()
            .withNewConfigMapRef()
            .withName(source.configMapRef().name())
            .endConfigMapRef()
            .build();
  }

  private static Quantity cpu(Release release) {
    return new Quantity(release.cpuMilli() + "m");
  }

  private static Quantity memory(Release release) {
    return new Quantity(release.memoryMb() + "Mi");
  }

  /** Spreads pods over nodes: best effort, or strictly if spec.plan.nodes is above 1. */
  private static TopologySpreadConstraint spread(Observed observed, Colour color) {
    var nodes = observed.spec().plan().nodes();
    var constraint =
        new TopologySpreadConstraintBuilder()
            .withMaxSkew(1)
            .withTopologyKey("kubernetes.io/hostname");
    if (nodes == null || nodes == 1) {
      constraint.withWhenUnsatisfiable("ScheduleAnyway");
    } else {
      constraint
          .withWhenUnsatisfiable("DoNotSchedule")
          .withMinDomains(nodes)
          // Otherwise an empty tainted node would limit all others to one pod.
          .withNodeTaintsPolicy("Honor");
    }
    return constraint
        .withNewLabelSelector()
        .withMatchLabels(selector(observed, color))
        .endLabelSelector()
        .withMatchLabelKeys("pod-template-hash")
        .build();
  }

  private static List<Volume> volumes(Observed observed) {
    var volumes = new ArrayList<Volume>();
    volumes.add(
        new VolumeBuilder()
            .withName("tmp")
            .withNewEmptyDir()
            .withSizeLimit(Quantity.parse("256Mi"))
            .endEmptyDir()
            .build());
    if (observed.settings().trustBundle()) {
      volumes.add(
          new VolumeBuilder()
              .withName("trust")
              .withNewConfigMap()
              .withName(ProjectNames.TRUST)
              .withOptional(true)
              .endConfigMap()
              .build());
    }
    return volumes;
  }

  private static List<VolumeMount> mounts(Observed observed) {
    var mounts = new ArrayList<VolumeMount>();
    mounts.add(new VolumeMountBuilder().withName("tmp").withMountPath("/tmp").build());
    if (observed.settings().trustBundle()) {
      mounts.add(
          new VolumeMountBuilder()
              .withName("trust")
              .withMountPath(TRUST_FOLDER)
              .withReadOnly(true)
              .build());
    }
    return mounts;
  }
}
