package network.mandala.ledger.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Batches concurrent writes into one commit. It adds no delay: the next batch gathers while the
 * current one is written.
 *
 * @param <T> what is written
 * @param <R> the result of each write
 */
public final class GroupCommit<T, R> implements AutoCloseable {
  private static final int WRITERS = 2;
  private static final int MAX_TOGETHER = 256;
  private static final int MAX_WAITING = 20_000;
  private static final Duration LONGEST = Duration.ofSeconds(15);

  private final Function<List<T>, List<R>> work;
  private final IntConsumer sizes;
  private final BlockingQueue<Waiting<T, R>> queue = new ArrayBlockingQueue<>(MAX_WAITING);
  private final List<Thread> writers = new ArrayList<>();

  private record Waiting<T, R>(T one, CompletableFuture<R> answer) {}

  private GroupCommit(Function<List<T>, List<R>> work, IntConsumer sizes) {
    this.work = work;
    this.sizes = sizes;
  }

  /**
   * Begins to write.
   *
   * @param name of its threads
   * @param work writes some, 256 at most, and answers in their order
   * @param sizes is told how many were written together
   */
  public static <T, R> GroupCommit<T, R> start(
      String name, Function<List<T>, List<R>> work, IntConsumer sizes) {
    var together = new GroupCommit<>(work, sizes);
    for (int i = 0; i < WRITERS; i++) {
      together.writers.add(
          Thread.ofPlatform().name(name + "-" + i).daemon().start(together::write));
    }
    return together;
  }

  /**
   * Writes it and returns when that is done.
   *
   * @throws LedgerUnavailable if the database is down or overloaded
   */
  public R write(T one) {
    var waiting = new Waiting<>(one, new CompletableFuture<R>());
    if (!queue.offer(waiting)) {
      throw LedgerUnavailable.overloaded(null);
    }
    try {
      return waiting.answer().get(LONGEST.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw LedgerUnavailable.overloaded(e);
    } catch (TimeoutException e) {
      throw LedgerUnavailable.overloaded(e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LedgerUnavailable unavailable) {
        throw unavailable;
      }
      throw new IllegalStateException("it could not be written", e.getCause());
    }
  }

  private void write() {
    var together = new ArrayList<Waiting<T, R>>();
    try {
      while (!Thread.currentThread().isInterrupted()) {
        together.clear();
        together.add(queue.take());
        queue.drainTo(together, MAX_TOGETHER - 1);
        write(together);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Catches everything, so waiters get the failure and the loop continues. */
  private void write(List<Waiting<T, R>> together) {
    sizes.accept(together.size());
    try {
      var answers = work.apply(together.stream().map(Waiting::one).toList());
      for (int i = 0; i < together.size(); i++) {
        together.get(i).answer().complete(answers.get(i));
      }
    } catch (RuntimeException e) {
      together.forEach(one -> one.answer().completeExceptionally(e));
    }
  }

  @Override
  public void close() {
    writers.forEach(Thread::interrupt);
  }
}
