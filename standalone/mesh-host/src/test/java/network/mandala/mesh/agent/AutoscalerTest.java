package network.mandala.mesh.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.mesh.message.Desired;
import network.mandala.mesh.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscalerTest {
  private final Autoscaler autoscaler = new Autoscaler(Duration.ofMinutes(5), 0);

  private static Desired.App app(int min, int max, int budget) {
    return new Desired.App(
        new Message.Plan("a", "", min, max, 0),
        new Message.Budget("a", budget, 100, 64),
        Instant.EPOCH,
        "");
  }

  private int at(int second, Desired.App app, int measured, int cpuPercent, Load... others) {
    return autoscaler.update(
        app,
        new Load(measured, cpuPercent, 0),
        List.of(others),
        Duration.ofSeconds(second).toNanos());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "adds at full use, 2, 2, 200, 3",
    "tolerates a tenth more, 10, 10, 880, 10",
    "tolerates a tenth less, 10, 10, 720, 10",
    "removes below that, 10, 10, 719, 9",
    "adds at most four to a few, 1, 1, 5000, 5",
    "at most doubles many, 10, 10, 5000, 20",
    "waits for those that start, 3, 2, 200, 3",
    "keeps all without readings, 5, 0, 0, 5"
  })
  void aimsAtEightyPercent(String behavior, int current, int measured, int percent, int needed) {
    assertThat(Autoscaler.needed(current, measured, percent)).as(behavior).isEqualTo(needed);
  }

  @Test
  void addedInstancesStayForTheCooldown() {
    var app = app(2, 9, 9);

    assertThat(at(14, app, 2, 400)).isEqualTo(2);
    assertThat(at(15, app, 2, 400)).isEqualTo(5);
    assertThat(at(300, app, 5, 240)).isEqualTo(5);
    assertThat(at(315, app, 5, 0)).isEqualTo(3);
    assertThat(at(600, app, 3, 0)).isEqualTo(2);
  }

  @Test
  void aLowerPlanOrBudgetHoldsAtOnce() {
    assertThat(at(15, app(5, 9, 9), 0, 0)).isEqualTo(5);
    assertThat(at(16, app(2, 9, 9), 0, 0)).isEqualTo(2);
    assertThat(at(30, app(2, 4, 9), 2, 900)).isEqualTo(4);
    assertThat(at(31, app(2, 4, 3), 2, 900)).isEqualTo(3);
    assertThat(at(32, app(0, 4, 3), 2, 900)).isZero();
  }

  @Test
  void aMachineFollowsAnothersCountWithoutKeepingItUp() {
    var app = app(2, 9, 9);

    assertThat(at(15, app, 3, 0, new Load(3, 0, 6))).isEqualTo(6);
    assertThat(autoscaler.wanted()).isZero();
    assertThat(at(30, app, 1, 100, new Load(1, 100, 0))).isEqualTo(3);
  }

  @Test
  void cpuTimeCountsEndedChildrenWhateverTheProcessIsCalled() {
    assertThat(
            CpuMeter.parseMillis("7 (a) R 9 (b) S 1 7 7 0 -1 4194304 90 80 70 60 1 2 3 4 20 0 1"))
        .isEqualTo(100);
  }
}
