package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import network.mandala.operator.reconcile.Jobs;

/** Recognizes a node that cannot run Dockerfile or buildpack builds, whatever their source. */
final class NodeRefusal {

  /** How the scripts of these builds begin such a line. */
  private static final String OF_SCRIPT = "This node ";

  private NodeRefusal() {}

  /** The cause and its remedy. */
  static Optional<String> of(Pod pod) {
    return ofKubelet(pod)
        .or(
            () ->
                Jobs.containers(pod)
                    .flatMap(
                        step ->
                            Jobs.terminated(step).flatMap(end -> of(step.getName(), end)).stream())
                    .findFirst())
        .map(why -> why + " The source is not at fault.");
  }

  private static Optional<String> ofKubelet(Pod pod) {
    return "AppArmor".equals(pod.getStatus().getReason())
        ? Optional.of(
            "This node cannot apply the AppArmor profile of builds: the provider has to enable AppArmor on it, or empty build.dockerfile.appArmorProfile.")
        : Optional.empty();
  }

  private static Optional<String> of(String step, ContainerStateTerminated end) {
    var message = String.valueOf(end.getMessage());
    if ("StartError".equals(end.getReason()) && message.contains("idmap mounts")) {
      return Optional.of(
          "This node cannot mount volumes in a user namespace, which Dockerfile and buildpack builds need: the provider has to give it Linux 6.3 or later.");
    }
    return List.of(BuildSteps.DOCKERFILE, BuildSteps.BUILDPACKS).contains(step)
        ? message.lines().filter(line -> line.startsWith(OF_SCRIPT)).findFirst()
        : Optional.empty();
  }
}
