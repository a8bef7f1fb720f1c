package network.mandala.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OptimisticUpdateTest {
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void retriesAfterAConflict() {
    assertThat(OptimisticUpdate.succeeds(() -> failTwice(409))).isTrue();
    assertThat(attempts).hasValue(3);
  }

  @Test
  void doesNotRetryOtherErrors() {
    assertThatThrownBy(() -> OptimisticUpdate.succeeds(() -> failTwice(403)))
        .isInstanceOf(KubernetesClientException.class);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void givesUpAfterFiveAttempts() {
    assertThat(OptimisticUpdate.succeeds(() -> attempts.incrementAndGet() < 0)).isFalse();
    assertThat(attempts).hasValue(5);
  }

  private boolean failTwice(int status) {
    if (attempts.incrementAndGet() <= 2) {
      throw new KubernetesClientException("refused", status, null);
    }
    return true;
  }
}
