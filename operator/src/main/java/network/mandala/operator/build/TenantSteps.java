package network.mandala.operator.build;

import static network.mandala.operator.build.BuildVolumes.folder;
import static network.mandala.operator.build.BuildVolumes.mount;
import static network.mandala.operator.build.BuildVolumes.readOnly;

import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.operator.image.PullPolicy;

/** The containers that run a tenant's Dockerfile or buildpacks inside a user namespace. */
final class TenantSteps {

  private static final String BUILDAH_FOLDER = "/etc/mandala-buildah";

  private static final long ROOT = 0;

  private TenantSteps() {}

  /**
   * Uses most of the runtime's default capabilities and no seccomp profile. Buildah needs that to
   * create namespaces for each RUN, where it applies seccomp and drops capabilities itself.
   */
  static Container dockerfile(BuildInput input, BuildLimits limits) {
    var variables = new TreeMap<String, String>();
    variables.putAll(input.request().options());
    variables.put("HOME", "/tmp");
    variables.put("TMPDIR", "/storage/tmp");
    variables.put("REGISTRY_AUTH_FILE", BUILDAH_FOLDER + "/" + BuildahSettings.AUTHENTICATION);
    variables.put("CONTAINERS_REGISTRIES_CONF", BUILDAH_FOLDER + "/" + BuildahSettings.REGISTRIES);
    variables.put("CONTAINERS_CONF", BUILDAH_FOLDER + "/" + BuildahSettings.CONTAINERS);
    variables.put("MANDALA_DIRECTORY", input.directory());
    variables.put("MANDALA_DOCKERFILE", input.dockerfile());
    variables.put(
        "MANDALA_DISK_KILOBYTES", String.valueOf(limits.dockerfiles().diskBytes() / 1024));
    // The default profile of container runtimes forbids the mounts that buildah makes.
    var profile = limits.dockerfiles().appArmorProfile();
    return ofTenant(BuildSteps.DOCKERFILE, BuildSteps.DOCKERFILE_SCRIPT, variables, input, limits)
        .withCommand("/bin/bash", "-c", BuildSteps.DOCKERFILE_SCRIPT)
        .editSecurityContext()
        .withAppArmorProfile(profile.isEmpty() ? null : new AppArmorProfile(profile, "Localhost"))
        .endSecurityContext()
        .addToVolumeMounts(
            mount("work", "/work"),
            mount("storage", "/storage"),
            mount("image", "/image"),
            readOnly("buildah", BUILDAH_FOLDER))
        .build();
  }

  /**
   * Runs the Cloud Native Buildpacks lifecycle as the user of the tenant's builder image. It reads
   * and writes images in a folder, so it needs no registry access.
   */
  static Container buildpacks(BuildInput input, BuildLimits limits) {
    var variables = new TreeMap<String, String>();
    variables.put("MANDALA_VARIABLES", BuildVariables.lines(limits, input.request().variables()));
    return ofTenant(BuildSteps.BUILDPACKS, BuildSteps.BUILDPACKS_SCRIPT, variables, input, limits)
        .withImagePullPolicy(PullPolicy.ofNamed(input.baseImage(), input.registryHost()))
        .addToVolumeMounts(
            folder(
                input.directory().isEmpty() ? "source" : "source/" + input.directory(),
                "/workspace"),
            folder("cache", "/cache"),
            mount("layers", "/layers"),
            mount("image", "/image"))
        .build();
  }

  /** Runs as root of the user namespace, which is unprivileged on the node. */
  private static ContainerBuilder ofTenant(
      String name,
      String script,
      TreeMap<String, String> variables,
      BuildInput input,
      BuildLimits limits) {
    variables.put("MANDALA_PROCESSES", String.valueOf(limits.dockerfiles().processes()));
    if (limits.trustBundle()) {
      variables.put("SSL_CERT_FILE", BuildVolumes.TRUST_FILE);
    }
    return BuildPod.container(name, input.baseImage(), limits, limits.dockerfiles().diskBytes())
        .withCommand("/bin/sh", "-c", script)
        .withEnv(BuildVariables.asList(variables))
        .addAllToEnv(input.request().arguments().environment(Optional.of(input.jobName())))
        // Its last lines become the message of the condition.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(
            new SecurityContextBuilder()
                .withRunAsUser(ROOT)
                .withRunAsGroup(ROOT)
                // The pod's network belongs to its user namespace. With raw sockets, a build could
                // pose as another pod of its node.
                .withNewCapabilities()
                .withDrop("NET_RAW")
                .endCapabilities()
                .build())
        .addAllToVolumeMounts(BuildVolumes.trustMounts(limits));
  }
}
