package network.mandala.operator.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class ProjectSlotsTest {

  @Test
  void aTaskThatFailsGivesNothingAndFreesItsSlot() {
    var slots = new ProjectSlots(1, Duration.ofMinutes(1));

    assertThat(
            slots.call(
                "a",
                () -> {
                  throw new IOException();
                }))
        .isEmpty();
    assertThat(slots.call("a", () -> Optional.of(1))).contains(1);
  }

  @Test
  void aLateTaskKeepsItsSlotUntilItEnds() {
    var slots = new ProjectSlots(2, Duration.ofMillis(50));
    var gate = new Semaphore(0);
    Callable<Optional<Integer>> stuck =
        () -> {
          gate.acquireUninterruptibly();
          return Optional.of(0);
        };

    assertThat(slots.call("a", stuck)).isEmpty();
    assertThat(slots.call("a", () -> Optional.of(1))).as("one for each project").isEmpty();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> slots.call("b", () -> Optional.of(1)).isPresent());
    assertThat(slots.call("b", stuck)).isEmpty();
    assertThat(slots.call("c", () -> Optional.of(1))).as("two in all").isEmpty();

    gate.release(2);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> slots.call("a", () -> Optional.of(1)).isPresent());
  }
}
