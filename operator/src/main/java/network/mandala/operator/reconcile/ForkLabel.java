package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.TreeMap;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;

/**
 * Gives every pod of a fork's preview the label by which the network policies and the access proxy
 * keep it from the rest of its project. {@link Children} does so for whatever it writes, so no
 * builder of pods has to know about forks.
 */
final class ForkLabel {
  private ForkLabel() {}

  /** Leaves the child as it is unless its owner is a fork. */
  static void inherit(HasMetadata owner, HasMetadata child) {
    if (isFork(owner)) {
      PodTemplates.find(child).ifPresent(ForkLabel::add);
    }
  }

  /**
   * Whether a live object must be deleted instead of updated. A rolling update keeps the pods
   * without the label for as long as the fork's code keeps their successors from being ready.
   */
  static boolean needsReplacement(HasMetadata owner, HasMetadata live) {
    return isFork(owner)
        && live instanceof Deployment deployment
        && !deployment
            .getSpec()
            .getTemplate()
            .getMetadata()
            .getLabels()
            .containsKey(LabelKeys.FORK);
  }

  private static void add(PodTemplateSpec pod) {
    var labels = new TreeMap<>(pod.getMetadata().getLabels());
    labels.put(LabelKeys.FORK, "true");
    pod.getMetadata().setLabels(labels);
  }

  /**
   * Tenants label their own resources, and the policy of forks would open a sandbox to the
   * internet.
   */
  private static boolean isFork(HasMetadata owner) {
    return owner instanceof Agent && !Labels.label(owner, LabelKeys.FORK).isEmpty();
  }
}
