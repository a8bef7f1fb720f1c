package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.PodSecurity;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.image.PullPolicy;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/**
 * The Deployment of a frontend. It depends only on its image and the agent's URL, so a new agent
 * image does not replace its pods.
 */
public record FrontendDeployment(
    AgentNames agent, AgentSettings settings, ProjectGate.Open project, String image) {

  public static final String CONTAINER = "frontend";
  public static final int PORT = 8080;

  /** Resource requests, which are billed. */
  public static final String CPU = "20m";

  public static final String MEMORY = "32Mi";
  public static final String MEMORY_LIMIT = "256Mi";

  private static final String SITE_FOLDER = "/etc/mandala/site";
  private static final int OLD_REPLICA_SETS = 1;
  private static final long GRACE_SECONDS = 30;

  /** Whether we built the image from the frontend's directory, and so know its contents. */
  private boolean isBuiltHere() {
    return image.startsWith(
        settings.registryHost() + "/" + agent.project() + "/" + agent.name() + "/frontend@");
  }

  public Deployment desired(int replicas) {
    var labels = Labels.ofAgent(agent.project(), agent.name());
    labels.put(LabelKeys.COMPONENT, Labels.COMPONENT_FRONTEND);
    return new DeploymentBuilder()
        .withMetadata(agent.metadata(agent.frontend()))
        .withNewSpec()
        .withReplicas(replicas)
        .withRevisionHistoryLimit(OLD_REPLICA_SETS)
        .withProgressDeadlineSeconds((int) settings.rolloutTimeout().toSeconds())
        .withNewStrategy()
        .withType("RollingUpdate")
        .withNewRollingUpdate()
        .withMaxSurge(new IntOrString("25%"))
        .withMaxUnavailable(new IntOrString(0))
        .endRollingUpdate()
        .endStrategy()
        .withNewSelector()
        .withMatchLabels(agent.selector(Labels.COMPONENT_FRONTEND))
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .withAnnotations(new TreeMap<>(Map.of(ObjectAnnotations.SITE, site())))
        .endMetadata()
        .withSpec(pod())
        .endTemplate()
        .endSpec()
        .build();
  }

  private PodSpec pod() {
    var pod =
        new PodSpecBuilder()
            .withServiceAccountName("agent")
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(GRACE_SECONDS)
            .withSecurityContext(RestrictedSecurityContext.pod().build())
            .withTopologySpreadConstraints(
                PodSpread.overNodes(agent.selector(Labels.COMPONENT_FRONTEND)))
            .withContainers(container())
            .withVolumes(
                new VolumeBuilder()
                    .withName("tmp")
                    .withNewEmptyDir()
                    .withSizeLimit(Quantity.parse("256Mi"))
                    .endEmptyDir()
                    .build(),
                new VolumeBuilder()
                    .withName("site")
                    .withNewDownwardAPI()
                    .addNewItem()
                    .withPath("mandala.json")
                    .withNewFieldRef()
                    .withFieldPath("metadata.annotations['" + ObjectAnnotations.SITE + "']")
                    .endFieldRef()
                    .endItem()
                    .endDownwardAPI()
                    .build());
    if (project.podSecurity() == PodSecurity.RESTRICTED) {
      pod.editSecurityContext().withRunAsNonRoot(true).endSecurityContext();
    }
    if (!project.runtimeClassName().isEmpty()) {
      pod.withRuntimeClassName(project.runtimeClassName());
    }
    return pod.build();
  }

  private Container container() {
    var security = RestrictedSecurityContext.container();
    if (isBuiltHere()) {
      security.withReadOnlyRootFilesystem(true);
    }
    return new ContainerBuilder()
        .withName(CONTAINER)
        .withImage(image)
        .withImagePullPolicy(
            isBuiltHere()
                ? PullPolicy.IF_NOT_PRESENT
                : PullPolicy.ofNamed(image, settings.registryHost()))
        .addNewPort()
        .withContainerPort(PORT)
        .withProtocol("TCP")
        .endPort()
        .withEnv(
            new EnvVar("MANDALA_AGENT", agent.name(), null),
            new EnvVar("MANDALA_PROJECT", agent.project(), null),
            new EnvVar("MANDALA_URL", agent.url(), null),
            new EnvVar("PORT", String.valueOf(PORT), null))
        .withResources(
            new ResourceRequirementsBuilder()
                .addToRequests("cpu", Quantity.parse(CPU))
                .addToRequests("memory", Quantity.parse(MEMORY))
                .addToLimits("memory", Quantity.parse(MEMORY_LIMIT))
                .build())
        .withStartupProbe(
            connection().withPeriodSeconds(1).withFailureThreshold(startFailures()).build())
        .withReadinessProbe(connection().withPeriodSeconds(10).withFailureThreshold(3).build())
        .withNewLifecycle()
        .withNewPreStop()
        .withNewSleep(AgentPod.SECONDS_TO_DRAIN)
        .endPreStop()
        .endLifecycle()
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(security.build())
        .withVolumeMounts(
            new VolumeMountBuilder().withName("tmp").withMountPath("/tmp").build(),
            new VolumeMountBuilder()
                .withName("site")
                .withMountPath(SITE_FOLDER)
                .withReadOnly(true)
                .build())
        .build();
  }

  private int startFailures() {
    return (int) Math.max(1, settings.rolloutTimeout().toSeconds());
  }

  private ProbeBuilder connection() {
    return new ProbeBuilder()
        .withTimeoutSeconds(AgentProbes.SECONDS_TO_CONNECT)
        .withNewTcpSocket()
        .withNewPort(PORT)
        .endTcpSocket();
  }

  /** The JSON by which a page finds its agent. */
  private String site() {
    return Json.text(
        new TreeMap<>(
            Map.of("agent", agent.name(), "project", agent.project(), "url", agent.url())));
  }
}
