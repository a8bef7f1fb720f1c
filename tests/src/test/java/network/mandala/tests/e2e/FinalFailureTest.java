package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.runner.Runner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalFailureTest {
  private static final Map<String, Class<? extends HasMetadata>> KINDS =
      Map.of("Agent", Agent.class, "Runner", Runner.class, "Job", InferenceJob.class);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Agent  |           | False   | BuildFailed         | 2 | Running      | true
          Agent  |           | False   | InvalidSpec         | 2 | Running      | true
          Agent  |           | False   | SourceInvalid       | 2 | EntryMissing | true
          Agent  |           | False   | BuildFailed         | 2 | BuildFailed  | false
          Agent  |           | False   | BuildFailed         | 1 | Running      | false
          Agent  |           | Unknown | BuildFailed         | 2 | Running      | false
          Agent  |           | False   | CrashLooping        | 2 | Running      | false
          Agent  |           | False   | ImageCannotBePulled | 2 | Running      | false
          Agent  |           | False   | QuotaExceeded       | 2 | Running      | false
          Agent  |           | False   | RegistryUnavailable | 2 | Running      | false
          Runner |           | False   | ModelInvalid        | 2 | Serving      | true
          Runner |           | False   | Unschedulable       | 2 | Serving      | false
          Job    | Failed    | False   | ProgramFailed       | 2 | Completed    | true
          Job    | TimedOut  | False   | DeadlineExceeded    | 2 | Completed    | true
          Job    | Cancelled | False   | Cancelled           | 2 | Completed    | true
          Job    | Cancelled | False   | Cancelled           | 2 | Cancelled    | false
          Job    | Pending   | False   | NoRunner            | 2 | Completed    | false
          """)
  void onlyALastingFailureOfTheCurrentGenerationEndsAWait(
      String kind,
      String phase,
      String status,
      String reason,
      int observedGeneration,
      String awaited,
      boolean isFinal) {
    var yaml =
        """
        metadata: {generation: 2}
        status:
          phase: %s
          conditions: [{type: Ready, status: '%s', reason: %s, message: why, observedGeneration: %d}]
        """
            .formatted(phase, status, reason, observedGeneration);

    var failure =
        FinalFailure.find(Serialization.unmarshal(yaml, KINDS.get(kind)), Set.of(awaited));

    assertThat(failure).isEqualTo(isFinal ? Optional.of(reason + ": why") : Optional.empty());
  }

  @Test
  void aResourceThatIsMissingOrHasNoStatusIsAwaited() {
    assertThat(Stream.<HasMetadata>of(null, new Agent(), new Runner(), new InferenceJob()))
        .allSatisfy(resource -> assertThat(FinalFailure.find(resource, Set.of())).isEmpty());
  }
}
