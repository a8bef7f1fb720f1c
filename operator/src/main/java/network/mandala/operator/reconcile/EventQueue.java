package network.mandala.operator.reconcile;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes Events on one thread beside the reconciles. Nothing depends on an Event, so no rollout
 * waits for one. When the queue is full, the caller writes its own, which loses none. Thread-safe.
 */
public final class EventQueue implements Executor, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EventQueue.class);
  private static final int CAPACITY = 1000;
  private static final int SECONDS_TO_FINISH = 2;

  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(CAPACITY),
          Thread.ofVirtual().name("events").factory(),
          new ThreadPoolExecutor.CallerRunsPolicy());

  @Override
  public void execute(Runnable write) {
    writer.execute(() -> runLogged(write));
  }

  /** No reconcile is left to report an unexpected failure. */
  private static void runLogged(Runnable write) {
    try {
      write.run();
    } catch (RuntimeException e) {
      log.error("An Event was not recorded", e);
    }
  }

  /** Gives the waiting Events a moment, and drops the rest. */
  @Override
  public void close() {
    writer.shutdown();
    try {
      writer.awaitTermination(SECONDS_TO_FINISH, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    writer.shutdownNow();
  }
}
