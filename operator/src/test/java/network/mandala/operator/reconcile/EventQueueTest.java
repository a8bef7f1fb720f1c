package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventQueueTest {

  @Test
  void aSlowWriteDelaysNoCallerUntilTheQueueIsFullAndLosesNoEvent() {
    var answered = new CompletableFuture<Void>();
    var written = new AtomicInteger();
    try (var queue = new EventQueue()) {
      queue.execute(answered::join);

      for (int event = 0; event < 1001; event++) {
        queue.execute(written::incrementAndGet);
      }

      assertThat(written).as("written by their caller").hasValue(1);
      answered.complete(null);
    }
    assertThat(written).hasValue(1001);
  }
}
