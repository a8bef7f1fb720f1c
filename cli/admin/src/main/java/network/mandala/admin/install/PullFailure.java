package network.mandala.admin.install;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.kubernetes.ImagePulls;

/**
 * A container that waits because its node cannot get its image.
 *
 * @param pod namespace and name
 * @param cause as the kubelet words it
 */
record PullFailure(String pod, String image, String cause) {
  static List<PullFailure> of(Pod pod) {
    if (pod.getStatus() == null) {
      return List.of();
    }
    var name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    return Stream.of(
            pod.getStatus().getInitContainerStatuses(), pod.getStatus().getContainerStatuses())
        .flatMap(List::stream)
        .filter(PullFailure::cannotPull)
        .map(
            container -> {
              var waiting = container.getState().getWaiting();
              return new PullFailure(
                  name,
                  container.getImage(),
                  Objects.requireNonNullElse(waiting.getMessage(), waiting.getReason()));
            })
        .toList();
  }

  private static boolean cannotPull(ContainerStatus container) {
    var waiting = container.getState() == null ? null : container.getState().getWaiting();
    return waiting != null && ImagePulls.hasFailed(waiting.getReason());
  }

  String sentence() {
    return ("pod %s cannot pull the image %s (%s). Let the nodes reach that registry, or set"
            + " images.pullSecrets or images.mirror; with --image-import, give a command for every node")
        .formatted(pod, image, cause);
  }
}
