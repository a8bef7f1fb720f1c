package network.mandala.bridge.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Refusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnpaidLimitTest {
  private static final Instant NOW = Instant.parse("2026-03-20T00:00:00Z");

  @Test
  void aProjectThatOutlivesItsLifetimeKeepsNoStrangerOut() {
    var created = new AtomicBoolean();

    limitOfOne(7, 8).addProject(() -> created.set(true));

    assertThat(created).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7, 6", "0, 400"})
  void aProjectWithinItsLifetimeCounts(int lifetimeDays, int ageDays) {
    assertThatThrownBy(() -> limitOfOne(lifetimeDays, ageDays).addProject(() -> {}))
        .isInstanceOf(Refusal.class);
  }

  private static UnpaidLimit limitOfOne(int lifetimeDays, int ageDays) {
    var project = new Project();
    project.setMetadata(
        new ObjectMetaBuilder()
            .withCreationTimestamp(NOW.minus(Duration.ofDays(ageDays)).toString())
            .build());
    return new UnpaidLimit(
        1, Duration.ofDays(lifetimeDays), () -> List.of(project), Clock.fixed(NOW, ZoneOffset.UTC));
  }
}
