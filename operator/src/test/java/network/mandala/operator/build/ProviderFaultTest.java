package network.mandala.operator.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.Actor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderFaultTest {
  private static final String FREE = "The provider is at fault, so this attempt is free.";

  private static final Map<String, String> MESSAGES =
      Map.of(
          "outage", "{\"reason\":\"RegistryUnavailable\",\"message\":\"No.\",\"outage\":true}",
          "noPolicies", "{\"reason\":\"NodeError\",\"message\":\"No.\",\"outage\":true}",
          "refused", "{\"reason\":\"RegistryUnavailable\",\"message\":\"No.\"}",
          "noBase", "{\"reason\":\"BaseImageNotFound\",\"message\":\"No.\"}",
          "diskFull", "{\"reason\":\"DiskFull\",\"message\":\"No.\"}",
          "bug", "{\"reason\":\"BuilderFault\",\"message\":\"No.\"}",
          "image", "{\"image\":\"r/a@sha256:1\"}",
          "node", "This node has no user namespaces for pods.",
          "pressure", "The node was low on resource: memory.",
          "overLimit", "Usage of EmptyDir volume \"work\" exceeds the limit \"8Gi\".");

  /** A step is its name, and then its exit code and its reason or message, unless it succeeded. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  |                   | fetch:75:noPolicies
          true  |                   | fetch:75:outage
          true  |                   | fetch:75:noBase
          true  |                   | fetch dependencies assemble:75:outage
          true  |                   | fetch dockerfile push:75:outage
          true  |                   | fetch dependencies:255:Unknown
          true  |                   | fetch:128:StartError
          true  |                   | fetch dockerfile:128:StartError
          true  | OutOfmemory       |
          true  | Terminated        | fetch dependencies:143
          true  | Evicted:pressure  | fetch:137
          true  | DeadlineExceeded  | fetch:137:ContainerStatusUnknown
          true  | DeadlineExceeded  | fetch dependencies:137:ContainerStatusUnknown
          false | DeadlineExceeded  | fetch:143
          false | DeadlineExceeded  | fetch buildpacks:137:ContainerStatusUnknown
          false |                   | fetch buildpacks:128:StartError
          false |                   | fetch:2
          false |                   | fetch:75:refused
          false |                   | fetch:70:bug
          false |                   | fetch dependencies:75:outage
          false |                   | fetch buildpacks:75:outage
          false |                   | fetch dockerfile:2:node
          false |                   | fetch dependencies:137:OOMKilled
          false |                   | fetch dependencies:1 assemble:137:ContainerStatusUnknown
          false |                   | fetch dependencies assemble:75:refused
          false |                   | fetch dependencies assemble:75:noBase
          false |                   | fetch dependencies assemble:75:diskFull
          false |                   | fetch dependencies assemble:137:OOMKilled
          false |                   | fetch dependencies assemble:128:StartError
          false | Terminated        | fetch dependencies assemble:0:image cache:143
          false | Evicted:pressure  | fetch dependencies:137:ContainerStatusUnknown
          false | Evicted:overLimit | fetch:137:ContainerStatusUnknown
          false | DeadlineExceeded  | fetch dependencies:137
          false | DeadlineExceeded  | fetch dependencies assemble:137:ContainerStatusUnknown
          """)
  void onlyWhatNoTenantCanProvokeIsFreeAndSaysSo(boolean free, String ofPod, String steps) {
    var pod = failed(ofPod, steps);

    var failure = BuildFailure.of(pod);

    assertThat(ProviderFault.hasEnded(pod)).isEqualTo(free);
    assertThat(failure.message().endsWith(FREE)).isEqualTo(free);
    assertThat(failure.retryable() || !free).as("a free attempt is repeated").isTrue();
    assertThat(failure.reason().actor() == Actor.PROVIDER || !free).as(failure.message()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "EvictionByEvictionAPI, true",
    "PreemptionByScheduler, true",
    "DeletionByTaintManager, true",
    "DeletionByPodGC, true",
    "TerminationByKubelet, false",
    ", false"
  })
  void aDeletedPodIsFreeOnlyIfKubernetesTookItAway(String disruption, boolean free) {
    var pod = failed(null, "fetch dependencies:137:ContainerStatusUnknown");
    pod.getMetadata().setDeletionTimestamp("2026-03-01T12:05:00Z");
    if (disruption != null) {
      var condition = new PodConditionBuilder().withType("DisruptionTarget").withStatus("True");
      pod.getStatus().setConditions(List.of(condition.withReason(disruption).build()));
    }

    assertThat(ProviderFault.hasEnded(pod)).isEqualTo(free);
  }

  @ParameterizedTest
  @CsvSource({
    "DeadlineExceeded, fetch buildpacks:137:ContainerStatusUnknown",
    ", fetch buildpacks:128:StartError"
  })
  void aBuilderThatCannotStartIsNamedAndGetsNoSecondJob(String ofPod, String steps) {
    var failure = BuildFailure.of(failed(ofPod, steps));

    assertThat(failure.message()).contains("--builder");
    assertThat(failure.retryable()).isFalse();
  }

  @Test
  void aTenantsStepCannotSpeakForTheBuilder() {
    var failure = BuildFailure.of(failed(null, "fetch dependencies:2:outage"));

    assertThat(failure.reason()).isEqualTo(AgentReason.BUILD_FAILED);
    assertThat(failure.retryable()).isFalse();
  }

  @Test
  void theNextAttemptStillNamesTheProvider() {
    var job =
        new JobBuilder().withNewMetadata().withUid("job").endMetadata().withNewSpec().endSpec();
    var next = failed(null, "fetch");
    next.getStatus().setPhase("Pending");
    next.getStatus()
        .getInitContainerStatuses()
        .getFirst()
        .setState(new ContainerStateBuilder().withNewRunning().endRunning().build());

    assertThat(BuildState.of(job.build(), List.of(failed(null, "fetch:75:outage"), next)))
        .isEqualTo(
            new BuildState.Running(
                "fetching the source, after an attempt that failed through the provider's fault and is free"));
  }

  private static Pod failed(String ofPod, String steps) {
    var why = ofPod == null ? new String[] {null} : ofPod.split(":");
    return new PodBuilder()
        .withNewMetadata()
        .withCreationTimestamp("2026-03-01T12:00:00Z")
        .addNewOwnerReference()
        .withUid("job")
        .endOwnerReference()
        .endMetadata()
        .withNewStatus()
        .withPhase("Failed")
        .withReason(why[0])
        .withMessage(why.length > 1 ? MESSAGES.get(why[1]) : null)
        .withInitContainerStatuses(
            Stream.ofNullable(steps)
                .flatMap(all -> Stream.of(all.split(" ")))
                .map(ProviderFaultTest::step)
                .toList())
        .endStatus()
        .build();
  }

  private static ContainerStatus step(String text) {
    var parts = text.split(":");
    var word = parts.length > 2 ? parts[2] : "Error";
    return new ContainerStatusBuilder()
        .withName(parts[0])
        .withNewState()
        .withNewTerminated()
        .withExitCode(parts.length > 1 ? Integer.parseInt(parts[1]) : 0)
        .withReason(MESSAGES.containsKey(word) ? "Error" : word)
        .withMessage(MESSAGES.get(word))
        .endTerminated()
        .endState()
        .build();
  }
}
