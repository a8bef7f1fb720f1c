package network.mandala.operator.image;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds optional work on tenants' images: one task for each project, a few in all, each with a
 * timeout, and no queue. Thread-safe.
 */
final class ProjectSlots {
  private static final Logger log = LoggerFactory.getLogger(ProjectSlots.class);

  private final int slots;
  private final Duration timeout;
  private final Set<String> busy = new HashSet<>();

  ProjectSlots(int slots, Duration timeout) {
    this.slots = slots;
    this.timeout = timeout;
  }

  /**
   * Empty also if no slot is free, or the task fails or is late. It keeps its slot until it ends.
   */
  <T> Optional<T> call(String project, Callable<Optional<T>> task) {
    if (!take(project)) {
      return Optional.empty();
    }
    var result =
        new FutureTask<>(
            () -> {
              try {
                return task.call();
              } finally {
                release(project);
              }
            });
    // Not canceled by the future, which would skip a task that has not begun, and its release.
    var thread = Thread.ofVirtual().name("image-of-" + project).start(result);
    try {
      return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      log.info("An image of project {} is left to a pod: {}", project, e.getCause().getClass());
    } catch (TimeoutException _) {
      log.info("An image of project {} is left to a pod after {}", project, timeout);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
    return Optional.empty();
  }

  private synchronized boolean take(String project) {
    return busy.size() < slots && busy.add(project);
  }

  private synchronized void release(String project) {
    busy.remove(project);
  }
}
