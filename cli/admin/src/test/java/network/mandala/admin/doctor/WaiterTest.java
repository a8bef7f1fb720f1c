package network.mandala.admin.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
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

  @Test
  void aRequestWithoutAnAnswerIsRepeatedAndARefusedOneIsNot() {
    var errors =
        List.of(
                new KubernetesClientException("get", new TimeoutException()),
                new KubernetesClientException("forbidden", 403, null))
            .iterator();
    var waiter = new Waiter(() -> now, now.plusSeconds(120), Duration.ZERO, _ -> {});

    assertThatThrownBy(
            () ->
                waiter.await(
                    () -> {
                      throw errors.next();
                    }))
        .hasMessage("forbidden");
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
