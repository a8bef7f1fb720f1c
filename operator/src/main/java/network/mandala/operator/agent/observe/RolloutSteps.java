package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Objects;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.release.Rollout;
import network.mandala.operator.reconcile.Labels;

/**
 * The events on the way of a rollout. Each would cost a reconcile, and often a status that is
 * outdated a moment later.
 */
final class RolloutSteps {

  private RolloutSteps() {}

  /**
   * @param before null for a new child
   */
  static boolean canWait(HasMetadata child, HasMetadata before) {
    if (child instanceof Pod) {
      // Their Deployment tells when they are ready.
      return Labels.COMPONENT_AGENT.equals(Labels.label(child, LabelKeys.COMPONENT));
    }
    if (before == null) {
      // The watch has overtaken the answer to our own write.
      return desiredHash(child) != null;
    }
    return child instanceof Deployment deployment && isUnderway(deployment, (Deployment) before);
  }

  /** Whether a rollout has removed this pod, and its Deployment has yet to report the end. */
  static boolean wasReplaced(HasMetadata gone, Deployment live) {
    return gone instanceof Pod
        && canWait(gone, null)
        && !LiveDeployment.podsOf(live).equals(Labels.label(gone, LabelKeys.RELEASE))
        && isUnderway(live, live);
  }

  private static boolean isUnderway(Deployment now, Deployment before) {
    boolean changedByOthers =
        !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
            && Objects.equals(desiredHash(now), desiredHash(before));
    return !changedByOthers
        && !now.isMarkedForDeletion()
        && (LiveDeployment.readyPods(now) > 0) == (LiveDeployment.readyPods(before) > 0)
        && Rollout.of(now, LiveDeployment.releaseOf(now)) == Rollout.UNDERWAY;
  }

  private static String desiredHash(HasMetadata child) {
    var annotations = child.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(ObjectAnnotations.DESIRED_HASH);
  }
}
