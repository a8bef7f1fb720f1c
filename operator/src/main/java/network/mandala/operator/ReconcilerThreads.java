package network.mandala.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import network.mandala.crds.project.Project;
import network.mandala.operator.canary.Canary;
import org.slf4j.MDC;

/**
 * What all controllers reconcile in: virtual threads, as many as configured, so that ten thousand
 * resources do not reach the API server at once. {@link ReconcileQueue} gives the order.
 */
final class ReconcilerThreads {
  private static final String PROJECT = HasMetadata.getKind(Project.class);

  private final ThreadPoolExecutor threads;

  ReconcilerThreads(int number) {
    threads = new FairExecutor(number);
  }

  /**
   * The flow of the reconcile that this thread submits: its namespace. A Project is a flow of its
   * own, so that its suspension does not wait behind its Agents. The framework's tasks do not tell
   * their resource, but the logging context does while they are submitted.
   */
  private static String submittedFlow() {
    return PROJECT.equals(MDC.get("resource.kind"))
        ? flowOfProject(MDC.get("resource.name"))
        : Objects.requireNonNullElse(MDC.get("resource.namespace"), "");
  }

  private static String flowOfProject(String name) {
    return PROJECT + "/" + name;
  }

  private static final class FairExecutor extends ThreadPoolExecutor {
    private final ReconcileQueue queue;

    FairExecutor(int number) {
      super(
          number,
          number,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofVirtual().name("reconcile-", 0).factory(),
          // What comes after the end is for the next process.
          new ThreadPoolExecutor.DiscardPolicy());
      queue = new ReconcileQueue(number, flowOfProject(Canary.NAME));
    }

    @Override
    public void execute(Runnable reconcile) {
      queue.add(submittedFlow(), reconcile);
      startNext();
    }

    private void startNext() {
      queue.startNext().ifPresent(started -> super.execute(() -> run(started)));
    }

    private void run(ReconcileQueue.Started started) {
      try {
        started.reconcile().run();
      } finally {
        queue.finished(started);
        startNext();
      }
    }
  }

  ExecutorService executor() {
    return threads;
  }

  /**
   * Lets reconciles that are under way come to their end, and begins no others. To be called before
   * the controllers stop: they empty their caches, and who looked into those would find a cluster
   * in which nothing is, and act on it.
   *
   * @param most after which they are interrupted
   */
  void finish(Duration most) {
    threads.getQueue().clear();
    threads.shutdown();
    try {
      if (!threads.awaitTermination(most.toMillis(), TimeUnit.MILLISECONDS)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
