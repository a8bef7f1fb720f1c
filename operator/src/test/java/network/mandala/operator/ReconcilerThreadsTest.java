package network.mandala.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReconcilerThreadsTest {
  private final ReconcilerThreads threads =
      new ReconcilerThreads(1, _ -> Optional.empty(), Runnable::run);
  private final List<String> done = new CopyOnWriteArrayList<>();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch free = new CountDownLatch(1);

  @Test
  void whatIsUnderWayComesToItsEndAndNothingElseBegins() throws InterruptedException {
    threads.executor().execute(() -> work("under way"));
    begun.await();
    threads.executor().execute(() -> done.add("queued"));
    var ending = Thread.ofVirtual().start(() -> threads.finish(Duration.ofMinutes(1)));
    while (!threads.executor().isShutdown()) {
      Thread.onSpinWait();
    }
    threads.executor().execute(() -> done.add("late"));
    assertThat(ending.isAlive()).isTrue();

    free.countDown();
    ending.join();

    assertThat(threads.executor().isTerminated()).isTrue();
    assertThat(done).containsExactly("under way");
  }

  @Test
  void whatDoesNotEndIsInterrupted() throws InterruptedException {
    threads.executor().execute(() -> work("hangs"));
    begun.await();

    threads.finish(Duration.ofMillis(1));

    assertThat(threads.executor().awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    assertThat(done).containsExactly("interrupted");
  }

  private void work(String name) {
    begun.countDown();
    try {
      free.await();
      done.add(name);
    } catch (InterruptedException e) {
      done.add("interrupted");
    }
  }
}
