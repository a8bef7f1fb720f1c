package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RunOptionsTest {
  @Test
  void aScheduleHasOnePodAndNoHealthCheck() {
    var spec =
        Manifests.read("agent: {}", "healthCheck: {path: /}").services().getFirst().fields("a");

    choice("--schedule", "0 7 * * *", "--time-zone", "Europe/Lisbon").putInSpec(spec);

    assertThat(spec)
        .containsEntry("schedule", Map.of("cron", "0 7 * * *", "timeZone", "Europe/Lisbon"))
        .containsEntry("scaling", Map.of("min", 1, "max", 1, "targetCPU", 50))
        .doesNotContainKey("healthCheck");
  }

  @Test
  void whatWasSaidStaysUntilItIsTakenBack() {
    var earlier = choice("--schedule", "@daily", "--session-affinity");

    assertThat(earlier.sessionAffinity()).isTrue();
    assertThat(choice().or(earlier)).isEqualTo(earlier);
    assertThat(choice("--no-schedule", "--no-session-affinity").or(earlier))
        .isEqualTo(new RunChoice(Map.of(), false));
  }

  @Test
  void aTimeZoneNeedsASchedule() {
    assertThatThrownBy(() -> choice("--time-zone", "Asia/Tokyo"))
        .hasMessageContaining("--schedule");
  }

  private static RunChoice choice(String... options) {
    return CommandLine.populateCommand(new RunOptions(), options).choice();
  }
}
