package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;

/**
 * What {@code spec.build.packages} adds to the pod of a language's build: a user namespace, whose
 * root runs apt in the base image. The tenant's own code still runs without root.
 *
 * <p>Unpacking the packages would skip their scripts, which choose alternatives and index fonts.
 * The step packs the files whose inodes changed, so it needs neither buildah nor a second Job. A
 * node may have an older base under the same tag, so a tag must not move to another release of its
 * distribution.
 */
public final class PackageSteps {
  private PackageSteps() {}

  /** Empty if the project can run this build. A user namespace would take it out of a sandbox. */
  public static Optional<Problem> obstacle(BuildInput input, ProjectGate project) {
    return !input.request().packages().isEmpty()
            && project instanceof ProjectGate.Open open
            && (open.userNamespaces() == UserNamespace.Support.NONE
                || !open.runtimeClassName().isEmpty())
        ? Optional.of(
            new Problem(
                AgentReason.RUNTIME_UNSUPPORTED,
                "spec.build.packages needs a user namespace, which project %s does not offer. Install the packages in a Dockerfile or a published image, or do without them: 'services: {NAME: {packages: []}}' in mandala-app.yaml."
                    .formatted(input.project())))
        : Optional.empty();
  }

  /** Returns the same pod for a build without packages. */
  static PodSpec addTo(PodSpec pod, BuildInput input, BuildLimits limits) {
    if (input.request().packages().isEmpty()) {
      return pod;
    }
    var steps =
        pod.getInitContainers().stream()
            .flatMap(
                step ->
                    step.getName().equals(BuildSteps.DEPENDENCIES)
                        ? Stream.of(install(input, limits), withPackages(step))
                        : Stream.of(step));
    return new PodSpecBuilder(pod)
        .withHostUsers(false)
        .withInitContainers(steps.toList())
        // It holds their layer, where the tenant's code cannot change it.
        .editMatchingVolume(volume -> volume.getName().equals(BuildVolumes.RESULT))
        .editEmptyDir()
        .withSizeLimit(BuildPod.disk(limits.diskBytes()))
        .endEmptyDir()
        .endVolume()
        .build();
  }

  private static Container install(BuildInput input, BuildLimits limits) {
    return BuildPod.container(BuildSteps.PACKAGES, input.baseImage(), limits, limits.diskBytes())
        .withCommand("/bin/sh", "-c", BuildSteps.PACKAGES_SCRIPT)
        .withEnv(BuildVariables.packageEnvironment(input, limits))
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(root())
        .addToVolumeMounts(BuildVolumes.mount(BuildVolumes.RESULT, BuildVolumes.RESULT_FOLDER))
        .addAllToVolumeMounts(BuildVolumes.trustMounts(limits))
        .build();
  }

  private static Container withPackages(Container dependencies) {
    return dependencies
        .edit()
        .withCommand(List.of("/bin/sh", "-c", BuildSteps.WITH_PACKAGES_SCRIPT, "sh"))
        .withArgs(dependencies.getCommand())
        .withSecurityContext(root())
        .build();
  }

  private static SecurityContext root() {
    return UserNamespace.container()
        .withRunAsNonRoot(false)
        .withRunAsUser(0L)
        .withRunAsGroup(0L)
        .withAllowPrivilegeEscalation(false)
        .build();
  }
}
