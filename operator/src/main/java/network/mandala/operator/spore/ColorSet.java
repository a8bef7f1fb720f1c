package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.spore.Colour;
import network.mandala.operator.reconcile.Deployments;
import network.mandala.operator.reconcile.Labels;

/**
 * The live blue or green Deployment, and the release that it runs.
 *
 * <p>One write to the Service's selector switches between the two. That briefly doubles the pods,
 * but a rolling update would mix versions and make a rollback another rollout.
 */
record ColorSet(Colour color, Deployment deployment, Release release) {

  static String word(Colour color) {
    return color.name().toLowerCase(Locale.ROOT);
  }

  static Colour opposite(Colour color) {
    return switch (color) {
      case BLUE -> Colour.GREEN;
      case GREEN -> Colour.BLUE;
    };
  }

  int replicas() {
    return Deployments.replicas(deployment);
  }

  /** Whether the Deployment's status describes its current spec. */
  boolean isObserved() {
    var status = deployment.getStatus();
    return status != null
        && status.getObservedGeneration() != null
        && status.getObservedGeneration() >= deployment.getMetadata().getGeneration();
  }

  /** Ready pods of this release; 0 while the status is out of date. */
  int ready() {
    if (!isObserved()) {
      return 0;
    }
    var status = deployment.getStatus();
    return Math.min(orZero(status.getReadyReplicas()), orZero(status.getUpdatedReplicas()));
  }

  /** Existing pods of any release. */
  int existing() {
    return deployment.getStatus() == null ? 0 : orZero(deployment.getStatus().getReplicas());
  }

  /** Defaults to now if the annotation is missing. */
  Instant launchedAt(Instant now) {
    try {
      return Instant.parse(annotation(ObjectAnnotations.LAUNCHED_AT));
    } catch (DateTimeParseException unknown) {
      return now;
    }
  }

  /** Why the rollout of this generation failed, or empty. */
  String failure(long generation) {
    return String.valueOf(generation).equals(annotation(ObjectAnnotations.FAILED_GENERATION))
        ? annotation(ObjectAnnotations.FAILURE)
        : "";
  }

  String annotation(String key) {
    return Labels.annotation(deployment, key);
  }

  private static int orZero(Integer number) {
    return number == null ? 0 : number;
  }
}
