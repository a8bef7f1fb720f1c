package network.mandala.operator.build;

import java.util.Optional;
import network.mandala.operator.image.TopLayerImages;

/**
 * Decides whether a build may do without a pod, because only the top layer changes.
 *
 * <p>Starting a pod would take longer than the rest of a small push. Any failure goes to the Job.
 */
public final class PodlessBuild {

  private PodlessBuild() {}

  /**
   * Empty if a pod is needed in any case.
   *
   * @param planned the Agent's annotation about the plan; may be empty
   * @param artifact as the spec names it
   */
  public static Optional<TopLayerImages.Request> of(
      BuildInput input, BuildLimits limits, String planned, String artifact) {
    return input
        .template(limits)
        .filter(_ -> planned.startsWith(artifact + " "))
        .map(
            template ->
                new TopLayerImages.Request(
                    template,
                    input.source(),
                    planned.substring(artifact.length() + 1),
                    input.baseImage(),
                    input.targetImage(),
                    limits.maxSourceBytes(),
                    limits.maxSourceFiles(),
                    BuildGrantSecret.access(input, limits)));
  }
}
