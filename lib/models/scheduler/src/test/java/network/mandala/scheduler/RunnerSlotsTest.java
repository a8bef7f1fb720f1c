package network.mandala.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.inference.Rates;
import network.mandala.inference.RunnerLoad;
import network.mandala.scheduler.job.RunnerCandidate;
import org.junit.jupiter.api.Test;

class RunnerSlotsTest {
  @Test
  void otherCallsUseSlotsAndJobsAreNotCountedTwice() {
    var slots = new RunnerSlots();
    var quiet = loaded(0, "a");

    assertThat(slots.free(quiet)).isEqualTo(4);
    slots.take(quiet.id());
    slots.take(quiet.id());
    assertThat(slots.free(quiet)).isEqualTo(2);
    assertThat(slots.free(loaded(2, "b"))).isEqualTo(2);
    assertThat(slots.free(loaded(3, "c"))).isEqualTo(1);
    slots.release(quiet.id());
    slots.release(quiet.id());
    assertThat(slots.free(loaded(2, "d"))).isEqualTo(4);
    assertThat(slots.free(loaded(2, "e"))).isEqualTo(2);
  }

  private static RunnerCandidate loaded(int inFlight, String asOf) {
    return new RunnerCandidate(
        "models",
        "tiny",
        "tiny",
        RunnerCandidate.Audience.EVERYONE,
        "http://tiny",
        new RunnerLoad(inFlight, 4),
        asOf,
        Rates.FREE,
        null);
  }
}
