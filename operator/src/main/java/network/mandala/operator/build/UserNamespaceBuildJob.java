package network.mandala.operator.build;

import static network.mandala.operator.build.BuildVolumes.emptyDir;
import static network.mandala.operator.build.BuildVolumes.folder;
import static network.mandala.operator.build.BuildVolumes.grantMount;
import static network.mandala.operator.build.BuildVolumes.mount;
import static network.mandala.operator.build.BuildVolumes.readOnly;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.agent.Runtime;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/**
 * The Job for Dockerfiles and buildpacks. Its steps fetch the source, build the frontend image if
 * any, run the tenant's build and push the image.
 *
 * <p>The pod runs in the project's build namespace with its own user namespace. Tenant code can
 * only pull base images. It leaves an image in a folder, which the last step treats as untrusted.
 *
 * <p>The container of buildah has no seccomp profile, which the project's own namespace would
 * refuse. One build namespace for all could neither limit nor bill a project. buildah isolates
 * steps with {@code chroot}, because {@code CAP_SYS_ADMIN} would need Pod Security {@code
 * privileged}, and be dangerous on clusters that silently drop {@code hostUsers}. Owner references
 * cannot cross namespaces, so the Agent's finalizer deletes these Jobs.
 */
final class UserNamespaceBuildJob {
  private static final Quantity TEMPORARY_FILES = Quantity.parse("64Mi");

  private UserNamespaceBuildJob() {}

  static Job desired(BuildInput input, BuildLimits limits) {
    var job = BuildPod.job(input.metadata(), pod(input, limits));
    job.getMetadata().getLabels().put(LabelKeys.QUEUE, BuildQueue.DOCKERFILES);
    job.getSpec().setSuspend(true);
    return job;
  }

  private static PodSpec pod(BuildInput input, BuildLimits limits) {
    return BuildPod.confined(limits)
        .withHostUsers(false)
        // Replaces the restricted context: the tenant's step runs as root of the user namespace.
        .withNewSecurityContext()
        .withFsGroup(BuildPod.USER)
        .endSecurityContext()
        .withInitContainers(
            builderStep(
                BuildSteps.FETCH,
                input,
                limits,
                mount("work", "/work"),
                scratch("tmp"),
                mount("image", "/image")))
        .addAllToInitContainers(site(input, limits))
        .addToInitContainers(
            isDockerfile(input)
                ? TenantSteps.dockerfile(input, limits)
                : TenantSteps.buildpacks(input, limits))
        .withContainers(
            builderStep(
                BuildSteps.PUSH,
                input,
                limits,
                // The buildpacks have left their cache there.
                isDockerfile(input) ? mount("layers", "/work") : mount("work", "/work"),
                scratch("tmp"),
                readOnly("image", "/image")))
        .withVolumes(volumes(input, limits))
        .build();
  }

  /** Runs before any tenant code, so the site is exactly what was pushed. */
  private static List<Container> site(BuildInput input, BuildLimits limits) {
    return input.hasSite()
        ? List.of(
            new ContainerBuilder(
                    builderStep(
                        BuildSteps.SITE, input, limits, mount("work", "/work"), scratch("tmp")))
                .withEnv(BuildVariables.siteEnvironment(input, limits))
                .build())
        : List.of();
  }

  /** A builder step: it has the registry credential and runs unprivileged. */
  private static Container builderStep(
      String name, BuildInput input, BuildLimits limits, VolumeMount... mounts) {
    return BuildPod.container(name, input.builderImage(), limits, limits.dockerfiles().diskBytes())
        .withArgs(name)
        .withEnv(BuildVariables.builderEnvironment(input, limits))
        .withSecurityContext(
            RestrictedSecurityContext.container()
                .withReadOnlyRootFilesystem(true)
                .withRunAsNonRoot(true)
                .withRunAsUser(BuildPod.USER)
                .withRunAsGroup(BuildPod.USER)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build())
        .withVolumeMounts(mounts)
        .addToVolumeMounts(grantMount())
        .addAllToVolumeMounts(BuildVolumes.trustMounts(limits))
        .build();
  }

  private static boolean isDockerfile(BuildInput input) {
    return input.runtime() == Runtime.DOCKER;
  }

  private static List<Volume> volumes(BuildInput input, BuildLimits limits) {
    var disk = BuildPod.disk(limits.dockerfiles().diskBytes());
    var volumes = new ArrayList<Volume>();
    volumes.add(emptyDir("work", BuildPod.disk(limits.diskBytes())));
    volumes.add(emptyDir("scratch", TEMPORARY_FILES));
    volumes.add(emptyDir("storage", disk));
    volumes.add(emptyDir("image", disk));
    volumes.add(secret("grant", input, BuildGrantSecret.FOR_BUILDER));
    if (isDockerfile(input)) {
      volumes.add(secret("buildah", input, BuildahSettings.FILES));
    }
    volumes.add(emptyDir("layers", disk));
    if (limits.trustBundle()) {
      volumes.add(BuildVolumes.trust());
    }
    return volumes;
  }

  /** Each step sees only its own keys of the Secret. */
  private static Volume secret(String name, BuildInput input, List<String> keys) {
    return new VolumeBuilder()
        .withName(name)
        .withNewSecret()
        .withSecretName(input.jobName())
        .withDefaultMode(0440)
        .withItems(keys.stream().map(key -> new KeyToPath(key, null, key, null)).toList())
        .endSecret()
        .build();
  }

  private static VolumeMount scratch(String folder) {
    return new VolumeMountBuilder(mount("scratch", "/" + folder)).withSubPath(folder).build();
  }
}
