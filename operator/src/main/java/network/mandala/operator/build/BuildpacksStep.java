package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.TreeMap;
import network.mandala.operator.image.PullPolicy;

/**
 * The step that runs Cloud Native Buildpacks: the lifecycle in the image of the builder, which the
 * tenant names. It goes on as the user of that image, reads the image to build on from a folder and
 * leaves the new one there, so that it needs no right in a registry.
 */
final class BuildpacksStep {
  static final String NAME = "buildpacks";
  static final String SCRIPT = UserNamespaceBuildJob.load("buildpacks.sh");

  private BuildpacksStep() {}

  static Container container(BuildInput input, BuildLimits limits) {
    var variables = new TreeMap<String, String>();
    variables.put("MANDALA_VARIABLES", BuildVariables.lines(limits, input.request().variables()));
    return UserNamespaceBuildJob.ofTenant(NAME, SCRIPT, variables, input, limits)
        .withImagePullPolicy(PullPolicy.ofNamed(input.baseImage(), input.registryHost()))
        .addToVolumeMounts(
            folder(
                input.directory().isEmpty() ? "source" : "source/" + input.directory(),
                "/workspace"),
            folder("cache", "/cache"),
            UserNamespaceBuildJob.mount("layers", "/layers"),
            UserNamespaceBuildJob.mount("image", "/image"))
        .build();
  }

  private static VolumeMount folder(String folder, String path) {
    return new VolumeMountBuilder()
        .withName("work")
        .withMountPath(path)
        .withSubPath(folder)
        .build();
  }
}
