package network.mandala.operator.agent.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Labels;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutStepsTest {

  /** A Deployment is its generation, its desired hash, its pods and the ready ones. */
  @ParameterizedTest
  @CsvSource({
    "a pod is created, 1 a 0 0, 1 a 1 0, true",
    "our own change, 1 a 1 1, 2 b 2 1, true",
    "a second pod is ready, 2 b 2 1, 2 b 2 2, true",
    "the rollout is complete, 2 b 2 2, 2 b 1 1, false",
    "the first pod is ready, 1 a 2 0, 1 a 2 1, false",
    "the last pod fails, 1 a 1 1, 1 a 1 0, false",
    "somebody changes or scales it, 1 a 1 0, 2 a 1 0, false"
  })
  void onlyTheMiddleOfARolloutWaits(String what, String before, String now, boolean waits) {
    assertThat(RolloutSteps.canWait(deployment(now), deployment(before))).as(what).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({Labels.COMPONENT_AGENT + ", true", Labels.COMPONENT_BUILD + ", false"})
  void aBuildsPodDoesNotWait(String component, boolean waits) {
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .addToLabels(LabelKeys.COMPONENT, component)
            .endMetadata()
            .build();

    assertThat(RolloutSteps.canWait(pod, pod)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({ObjectAnnotations.DESIRED_HASH + ", true", "other, false"})
  void aNewChildWaitsOnlyIfWeWroteIt(String annotation, boolean waits) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .addToAnnotations(annotation, "a")
            .endMetadata()
            .build();

    assertThat(RolloutSteps.canWait(secret, null)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({
    "an old pod before the rollout's end, old, 2 b 2 2, true",
    "an old pod after it, old, 2 b 1 1, false",
    "a pod of the present template, '', 2 b 2 2, false"
  })
  void aDeletedPodWaitsOnlyForTheEndOfItsReplacement(
      String what, String release, String state, boolean waits) {
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .addToLabels(LabelKeys.COMPONENT, Labels.COMPONENT_AGENT)
            .addToLabels(LabelKeys.RELEASE, release)
            .endMetadata()
            .build();

    assertThat(RolloutSteps.wasReplaced(pod, deployment(state))).as(what).isEqualTo(waits);
  }

  private static Deployment deployment(String state) {
    var words = state.split(" ", -1);
    return Serialization.unmarshal(
        """
        metadata: {generation: %1$s, annotations: {%2$s: %3$s}}
        spec: {replicas: 1, template: {}}
        status: {observedGeneration: %1$s, replicas: %4$s, updatedReplicas: 1, availableReplicas: %5$s}
        """
            .formatted(words[0], ObjectAnnotations.DESIRED_HASH, words[1], words[2], words[3]),
        Deployment.class);
  }
}
