package network.mandala.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs background tasks with a fixed delay, each group on its own virtual thread. A task that
 * throws is logged and runs again next time. Thread-safe.
 */
public final class PeriodicTasks implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PeriodicTasks.class);
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

  private final Predicate<RuntimeException> isTransient;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  /** Logs every failure as an error. */
  public PeriodicTasks() {
    this(_ -> false);
  }

  /**
   * @param isTransient failures to log as a one-line warning, such as an unreachable database
   */
  public PeriodicTasks(Predicate<RuntimeException> isTransient) {
    this.isTransient = isTransient;
  }

  /** Runs the tasks in order, first after one interval. One that fails does not stop the others. */
  public PeriodicTasks every(Duration interval, String name, Runnable... tasks) {
    return every(interval, interval, name, tasks);
  }

  /** The same, with the first run after {@code initialDelay}. */
  public PeriodicTasks every(
      Duration initialDelay, Duration interval, String name, Runnable... tasks) {
    threads.add(
        Thread.ofVirtual().name(name).start(() -> loop(initialDelay, interval, List.of(tasks))));
    return this;
  }

  /** A task that repeats {@code batch} for as long as it reports more work, or until closed. */
  public Runnable draining(BooleanSupplier batch) {
    return () -> {
      boolean more = true;
      while (more && isOpen()) {
        more = batch.getAsBoolean();
      }
    };
  }

  private void loop(Duration initialDelay, Duration interval, List<Runnable> tasks) {
    try {
      var delay = initialDelay;
      while (!closed.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
        tasks.forEach(this::run);
        delay = interval;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run(Runnable task) {
    try {
      if (isOpen()) {
        task.run();
      }
    } catch (RuntimeException e) {
      var name = Thread.currentThread().getName();
      if (isTransient.test(e) || !isOpen()) {
        log.warn("Periodic task {} did not finish: {}", name, e.getMessage());
      } else {
        log.error("Periodic task {} failed and will run again", name, e);
      }
    } catch (LinkageError e) {
      log.error("Periodic task {} failed and will run again", Thread.currentThread().getName(), e);
    }
  }

  private boolean isOpen() {
    return closed.getCount() > 0;
  }

  /** Starts nothing more and interrupts running tasks, without waiting for them. */
  public void cancel() {
    closed.countDown();
    threads.forEach(Thread::interrupt);
  }

  /** Starts nothing more, and gives running tasks ten seconds before it interrupts them. */
  @Override
  public void close() {
    closed.countDown();
    long deadline = System.nanoTime() + GRACE_PERIOD.toNanos();
    try {
      for (var thread : threads) {
        if (!thread.join(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
          thread.interrupt();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
