package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.Release;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.registry.TagAnswer;
import network.mandala.webhook.rule.ImageName;

/**
 * Pins an image tag to the digest that it had when the release was created.
 *
 * <p>Tags in the installation's registry are resolved first. Other registries are contacted only by
 * the node, with the tenant's credentials, so the digest is known once the first pod runs.
 */
public final class ImageResolution {

  private ImageResolution() {}

  /**
   * Why a tag is not resolved.
   *
   * @param field of the spec that has it
   * @param answer null: there is none yet
   */
  static Problem unresolved(String field, String image, TagAnswer answer) {
    if (answer == null) {
      return new Problem(
          AgentReason.PENDING, "Resolving image %s in the registry.".formatted(image));
    }
    return answer.isAnswered()
        ? new Problem(
            AgentReason.IMAGE_CANNOT_BE_PULLED,
            "spec.%s is %s, which the registry does not have. Push it there, or correct the name."
                .formatted(field, image))
        : new Problem(
            AgentReason.REGISTRY_UNAVAILABLE,
            "Image %s cannot be resolved: %s. It will be retried; running pods are not affected."
                .formatted(image, answer.failure()));
  }

  static boolean isInOwnRegistry(Observed observed, String image) {
    return ImageName.parse(image)
        .host()
        .equals(observed.settings().registryHost().toLowerCase(Locale.ROOT));
  }

  /**
   * The image for the pod template. A digest learned from the first pod is used only when pods are
   * recreated anyway.
   */
  public static String forPods(Observed observed, Target target) {
    var given = target.content().image();
    if (given.contains("@")) {
      return given;
    }
    var known =
        Releases.find(observed.status().releases(), target.id())
            .map(Release::image)
            .filter(image -> image.contains("@"))
            .orElse(given);
    return runsAs(observed, target, given) ? given : known;
  }

  /** Whether pods of the release already run with this image reference. */
  private static boolean runsAs(Observed observed, Target target, String image) {
    var deployment = observed.deployment();
    if (deployment == null) {
      return false;
    }
    if (target.podsId().equals(LiveDeployment.podsOf(deployment))) {
      return LiveDeployment.orZero(deployment.getSpec().getReplicas()) > 0
          && image.equals(LiveDeployment.imageOf(deployment))
          && Objects.equals(observed.spec().restartedAt(), LiveDeployment.restartOf(deployment));
    }
    if (LiveDeployment.isRolledOut(deployment)) {
      // The Deployment has ended all other pods, even if the cache still shows one.
      return false;
    }
    return observed
        .podsOfRelease(target.podsId())
        .filter(pod -> !pod.isMarkedForDeletion())
        .filter(pod -> image.equals(pod.getSpec().getContainers().getFirst().getImage()))
        .anyMatch(
            pod -> Objects.equals(observed.spec().restartedAt(), LiveDeployment.restartOf(pod)));
  }

  /** The image of a release as a node has pulled it; empty when none has yet. */
  public static Optional<String> pulled(Observed observed, Target target) {
    var given = target.content().image();
    return given.contains("@")
        ? Optional.of(given)
        : observed
            .podsOfRelease(target.podsId())
            .filter(pod -> pod.getStatus() != null)
            .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
            .map(ContainerStatus::getImageID)
            .flatMap(id -> digestOf(given, id).stream())
            .map(digest -> given + "@" + digest)
            .findFirst();
  }

  /**
   * The digest in a pod's image ID. Empty if the node reports another repository with the same
   * content, where the digest may differ.
   */
  static Optional<String> digestOf(String image, String imageId) {
    if (imageId == null || !imageId.contains("@sha256:")) {
      return Optional.empty();
    }
    var pulled = ImageName.parse(imageId.replaceFirst("^[a-z-]+://", ""));
    return pulled.isOfRepository(ImageName.parse(image))
        ? Optional.of(pulled.digest())
        : Optional.empty();
  }
}
