package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchResultTest {
  @ParameterizedTest
  @CsvSource({
    "Complete, Pending, , false",
    "Failed, Running, , false",
    "Failed, Failed, , true",
    "Failed, Running, 2026-03-01T12:00:00Z, true"
  })
  void aFinishedJobHasAResultOnceItsPodHasEndedOrIsDeleted(
      String condition, String phase, String deletedAt, boolean hasResult) {
    var job =
        new JobBuilder()
            .withNewStatus()
            .addNewCondition()
            .withType(condition)
            .withStatus("True")
            .endCondition()
            .endStatus()
            .build();
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withDeletionTimestamp(deletedAt)
            .endMetadata()
            .withNewStatus()
            .withPhase(phase)
            .endStatus()
            .build();

    assertThat(FetchResult.of(List.of(job), Stream.of(pod)).isPresent()).isEqualTo(hasResult);
  }
}
