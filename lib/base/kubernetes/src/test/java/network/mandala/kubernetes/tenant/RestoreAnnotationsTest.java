package network.mandala.kubernetes.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreAnnotationsTest {
  @ParameterizedTest
  @CsvSource({
    "own 2026-01-01T00:00:00Z,    2026-01-01T00:00:00Z",
    "copied 2026-01-01T00:00:00Z, 2026-03-01T00:00:00Z",
    "own yesterday,               2026-03-01T00:00:00Z",
    ",                            2026-03-01T00:00:00Z",
  })
  void theFirstCreationCountsOnlyForTheObjectThatWasRestored(String value, Instant created) {
    var project = new Project();
    project.setMetadata(
        new ObjectMetaBuilder()
            .withUid("own")
            .withCreationTimestamp("2026-03-01T00:00:00Z")
            .addToAnnotations(ResourceAnnotations.FIRST_CREATED, value)
            .build());

    assertThat(RestoreAnnotations.firstCreated(project)).isEqualTo(created);
  }
}
