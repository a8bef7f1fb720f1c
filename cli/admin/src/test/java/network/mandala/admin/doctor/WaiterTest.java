package network.mandala.admin.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import org.junit.jupiter.api.Test;

class WaiterTest {
  private static final Pending SLOW = new Pending("starting", "wait", Verdict.UNTIL_TIMEOUT);
  private static final Pending BROKEN = new Pending("broken", "mend", Verdict.BRIEFLY);
  private static final Passed PASSED = new Passed("works");

  private Instant now = Instant.EPOCH;

  @Test
  void aProblemThatClearsStartsItsPatienceAnew() {
    assertThat(await(BROKEN, BROKEN, SLOW, BROKEN, BROKEN, PASSED)).isEqualTo("works");
  }

  @Test
  void aProblemThatLastsFailsBeforeTheDeadline() {
    assertThatThrownBy(() -> await(BROKEN, BROKEN, BROKEN, PASSED)).hasMessage("broken");
  }

  @Test
  void theDeadlineNamesWhatWasAwaited() {
    assertThatThrownBy(() -> await(SLOW, SLOW, SLOW, SLOW, SLOW, SLOW, PASSED))
        .hasMessage("Timed out. starting");
  }

  /** Each look takes 20 seconds, of 120. */
  private String await(Verdict... looks) {
    var remaining = List.of(looks).iterator();
    return new Waiter(() -> now, now.plusSeconds(120), Duration.ZERO, _ -> {})
        .await(
            () -> {
              now = now.plusSeconds(20);
              return remaining.next();
            });
  }
}
