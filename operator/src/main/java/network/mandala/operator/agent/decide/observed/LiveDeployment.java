package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import java.util.Optional;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Deployments;

/** Reads the state of live Deployments. */
public final class LiveDeployment {

  private LiveDeployment() {}

  /** The release that the pods of a Deployment run; empty when it is not one of ours. */
  public static String releaseOf(Deployment deployment) {
    var annotations = deployment.getMetadata().getAnnotations();
    if (annotations != null && annotations.containsKey(LabelKeys.RELEASE)) {
      return annotations.get(LabelKeys.RELEASE);
    }
    return podsOf(deployment);
  }

  /** The release label of the pod template; empty if it has none. */
  public static String podsOf(Deployment deployment) {
    var template = deployment.getSpec().getTemplate().getMetadata();
    return template == null || template.getLabels() == null
        ? ""
        : template.getLabels().getOrDefault(LabelKeys.RELEASE, "");
  }

  public static String imageOf(Deployment deployment) {
    var pod = deployment.getSpec().getTemplate().getSpec();
    return pod == null || pod.getContainers().isEmpty()
        ? ""
        : pod.getContainers().getFirst().getImage();
  }

  /** The restart annotation of the pod template, or null. */
  public static String restartOf(Deployment deployment) {
    return restartOf(deployment.getSpec().getTemplate().getMetadata());
  }

  /** The restart annotation of a pod, or null. */
  public static String restartOf(Pod pod) {
    return restartOf(pod.getMetadata());
  }

  private static String restartOf(ObjectMeta metadata) {
    return metadata == null || metadata.getAnnotations() == null
        ? null
        : metadata.getAnnotations().get(ObjectAnnotations.RESTARTED_AT);
  }

  /**
   * Whether pods from before a requested restart remain.
   *
   * @param restartedAt null if no restart was requested
   */
  public static boolean isRestarting(Deployment deployment, String restartedAt) {
    if (restartedAt == null) {
      return false;
    }
    var status = deployment.getStatus();
    return !restartedAt.equals(restartOf(deployment))
        || status == null
        || orZero(status.getUpdatedReplicas()) < orZero(status.getReplicas())
        || (deployment.getMetadata().getGeneration() != null
            && status.getObservedGeneration() < deployment.getMetadata().getGeneration());
  }

  /** Enough pods are ready, whatever release they run. */
  public static boolean isAvailable(Deployment deployment) {
    return deployment != null
        && Deployments.findCondition(deployment, "Available", Conditions.TRUE).isPresent();
  }

  /** Pods that have been ready for {@code minReadySeconds}. */
  public static int readyPods(Deployment deployment) {
    return deployment.getStatus() == null
        ? 0
        : orZero(deployment.getStatus().getAvailableReplicas());
  }

  /** A lower bound, because a Deployment counts the ready pods of all releases together. */
  public static int readyUpdatedPods(Deployment deployment) {
    var status = deployment.getStatus();
    int old =
        status == null ? 0 : orZero(status.getReplicas()) - orZero(status.getUpdatedReplicas());
    return Math.max(0, readyPods(deployment) - old);
  }

  public static Optional<DeploymentCondition> condition(Deployment deployment, String type) {
    return deployment.getStatus() == null
        ? Optional.empty()
        : deployment.getStatus().getConditions().stream()
            .filter(condition -> type.equals(condition.getType()))
            .findFirst();
  }

  public static int orZero(Integer number) {
    return number == null ? 0 : number;
  }

  /** Whether its status describes its present spec. */
  public static boolean hasCurrentStatus(Deployment deployment) {
    var status = deployment.getStatus();
    var generation = deployment.getMetadata().getGeneration();
    return status != null
        && status.getObservedGeneration() != null
        && (generation == null || status.getObservedGeneration() >= generation);
  }

  /** Whether all pods of its present template are available, and no others are left. */
  public static boolean isRolledOut(Deployment deployment) {
    var status = deployment.getStatus();
    int wanted = orZero(deployment.getSpec().getReplicas());
    return hasCurrentStatus(deployment)
        && wanted > 0
        && orZero(status.getUpdatedReplicas()) == wanted
        && orZero(status.getReplicas()) == wanted
        && orZero(status.getAvailableReplicas()) == wanted;
  }
}
