package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import network.mandala.operator.config.OperatorConfig;

/**
 * The first container of a pod in a project, which runs services/network-wait. A network may
 * enforce a pod's policies only after its start. Until then the pod could reach anything, and its
 * databases would refuse it. {@link Children} adds it to whatever it writes, so no builder of pods
 * can forget it. It also brings the {@link ProgramInit} to a pod that has a volume for it. A build
 * needs no container for it, because its first step is ours and runs the program itself.
 *
 * <p>A wrapper around the program would start sooner, but a tenant's mounts could replace it, and a
 * shell could be opened beside it. With a webhook, no pod would start while the operator is down.
 * The program probes the kubelet and the API server, because one tenant's flood of a server of ours
 * could stop everybody's starts.
 *
 * @param awaitsPolicies false if it waits only for databases
 */
public record NetworkWait(String image, boolean awaitsPolicies) {

  public static final String CONTAINER = "network";

  /** The program tries this port of its node, so no policy of a project may open it. */
  public static final int KUBELET_PORT = 10_250;

  public static final String PROGRAM = "/opt/mandala/bin/network-wait";
  private static final String BUILD_STEP = "fetch";
  private static final String NODE_ADDRESSES = "NODE_ADDRESSES";
  private static final long USER = 65532;
  private static final Set<String> RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");

  public static NetworkWait of(OperatorConfig config) {
    return new NetworkWait(config.images().builder(), config.network().awaitPolicies());
  }

  /**
   * Returns the init containers by which a builder of pods names the databases to wait for. {@link
   * #prepend} completes them.
   *
   * @param databases each as host:port
   */
  public static List<Container> forDatabases(String image, List<String> databases) {
    return databases.isEmpty()
        ? List.of()
        : List.of(
            new ContainerBuilder()
                .withName(CONTAINER)
                .withImage(image)
                .withArgs(databases)
                .build());
  }

  /** Undoes {@link #forDatabases}, for a pod whose databases are stopped. */
  public static void skipDatabases(PodSpec pod) {
    pod.getInitContainers().removeIf(container -> CONTAINER.equals(container.getName()));
  }

  /** Changes the child if it makes pods in a namespace of a project. */
  void prepend(HasMetadata child) {
    PodTemplates.find(child)
        .filter(_ -> NodePlacement.projectOf(child.getMetadata().getNamespace()).isPresent())
        .map(PodTemplateSpec::getSpec)
        .ifPresent(this::prepend);
  }

  private void prepend(PodSpec pod) {
    var databases = find(pod).map(Container::getArgs).orElse(List.of());
    var containers = new ArrayList<>(pod.getInitContainers());
    containers.removeIf(container -> CONTAINER.equals(container.getName()));
    var container = container(databases, pod.getContainers().getFirst().getResources());
    if (ProgramInit.isIn(pod)) {
      containers.addFirst(
          container
              .edit()
              .addToCommand("-init=" + ProgramInit.PROGRAM)
              .withVolumeMounts(ProgramInit.writableMount())
              .build());
    } else if (awaitsPolicies && databases.isEmpty() && startsWithBuildStep(containers)) {
      containers.set(0, awaitingPolicies(containers.getFirst()));
    } else if (awaitsPolicies || !databases.isEmpty()) {
      containers.addFirst(container);
    }
    pod.setInitContainers(containers);
  }

  private boolean startsWithBuildStep(List<Container> initContainers) {
    return !initContainers.isEmpty()
        && BUILD_STEP.equals(initContainers.getFirst().getName())
        && image.equals(initContainers.getFirst().getImage());
  }

  private static Container awaitingPolicies(Container buildStep) {
    return buildStep
        .edit()
        .withArgs(BUILD_STEP, "--await-policies")
        .removeMatchingFromEnv(variable -> NODE_ADDRESSES.equals(variable.getName()))
        .addToEnv(nodeAddresses())
        .build();
  }

  private static EnvVar nodeAddresses() {
    return new EnvVarBuilder()
        .withName(NODE_ADDRESSES)
        .withNewValueFrom()
        .withNewFieldRef("v1", "status.hostIPs")
        .endValueFrom()
        .build();
  }

  /**
   * Leaves a running workload the image of an earlier release until its pods change for another
   * reason, so that an upgrade of Mandala restarts no tenant's program. A workload without a ready
   * pod gets the current image, because the earlier one may be gone.
   *
   * @param isAsDesired compares a desired template with a live one
   */
  void keepImage(
      HasMetadata child,
      HasMetadata live,
      BiPredicate<PodTemplateSpec, PodTemplateSpec> isAsDesired) {
    if (!hasReadyPod(live)) {
      return;
    }
    var template = PodTemplates.find(child).orElseThrow();
    var running = PodTemplates.find(live).orElseThrow();
    var wanted =
        template.getSpec().getInitContainers().stream()
            .filter(it -> image.equals(it.getImage()) && it.getCommand().contains(PROGRAM))
            .toList();
    var earlier = find(running.getSpec()).map(Container::getImage).filter(it -> !it.equals(image));
    if (!wanted.isEmpty() && earlier.isPresent()) {
      wanted.forEach(container -> container.setImage(earlier.get()));
      if (!isAsDesired.test(template, running)) {
        wanted.forEach(container -> container.setImage(image));
      }
    }
  }

  private static boolean hasReadyPod(HasMetadata workload) {
    var ready =
        switch (workload) {
          case Deployment it when it.getStatus() != null -> it.getStatus().getReadyReplicas();
          case StatefulSet it when it.getStatus() != null -> it.getStatus().getReadyReplicas();
          default -> null;
        };
    return Objects.requireNonNullElse(ready, 0) > 0;
  }

  private static Optional<Container> find(PodSpec pod) {
    return pod.getInitContainers().stream()
        .filter(container -> CONTAINER.equals(container.getName()))
        .findFirst();
  }

  private Container container(List<String> databases, ResourceRequirements ofProgram) {
    return new ContainerBuilder()
        .withName(CONTAINER)
        .withImage(image)
        .withImagePullPolicy("IfNotPresent")
        .withCommand(PROGRAM, "-policies=" + awaitsPolicies)
        .withArgs(databases)
        .withEnv(nodeAddresses())
        // With the program's resources, the pod takes no more of its quota and of its node.
        .withResources(
            ofProgram == null
                ? null
                : new ResourceRequirementsBuilder()
                    .withRequests(withoutDevices(ofProgram.getRequests()))
                    .withLimits(withoutDevices(ofProgram.getLimits()))
                    .build())
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(
            RestrictedSecurityContext.container()
                .withRunAsUser(USER)
                .withRunAsNonRoot(true)
                .withReadOnlyRootFilesystem(true)
                .withNewSeccompProfile(null, "RuntimeDefault")
                .build())
        .build();
  }

  private static Map<String, Quantity> withoutDevices(Map<String, Quantity> resources) {
    var kept = new TreeMap<>(resources);
    kept.keySet().retainAll(RESOURCES);
    return kept;
  }
}
