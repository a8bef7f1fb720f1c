package network.mandala.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.operator.ReconcileQueue.Work;
import network.mandala.operator.canary.Canary;
import org.slf4j.MDC;

/**
 * The bounded pool of virtual threads that all controllers share, so that thousands of resources do
 * not hit the API server at once. {@link ReconcileQueue} sets the order.
 */
final class ReconcilerThreads {
  private static final String PROJECT = HasMetadata.getKind(Project.class);
  private static final String AGENT = HasMetadata.getKind(Agent.class);

  private final ThreadPoolExecutor threads;
  private final Function<ResourceID, Optional<Agent>> cachedAgents;
  private final Executor gate;

  /**
   * @param gate runs each reconcile on the calling thread, and may hold it back first
   */
  ReconcilerThreads(int number, Function<ResourceID, Optional<Agent>> cachedAgents, Executor gate) {
    this.gate = gate;
    this.cachedAgents = cachedAgents;
    threads = new FairExecutor(number);
  }

  /**
   * The flow of a reconcile is its namespace. A Project has its own flow, so its suspension does
   * not wait behind its Agents. The SDK's tasks do not expose their resource, but the MDC does
   * during submission.
   */
  private static String submittedFlow() {
    return PROJECT.equals(MDC.get("resource.kind"))
        ? flowOfProject(MDC.get("resource.name"))
        : Objects.requireNonNullElse(MDC.get("resource.namespace"), "");
  }

  /** The Agent decides and not the event, because a queued reconcile also serves later events. */
  private Work submittedWork() {
    return AGENT.equals(MDC.get("resource.kind"))
            && cachedAgents
                .apply(new ResourceID(MDC.get("resource.name"), MDC.get("resource.namespace")))
                .filter(ReconcilerThreads::isApplied)
                .isPresent()
        ? Work.FOLLOW_UP
        : Work.OTHER;
  }

  /** A deletion raises the generation too. */
  private static boolean isApplied(Agent agent) {
    return agent.getStatus() != null
        && agent.getMetadata().getGeneration().equals(agent.getStatus().observedGeneration());
  }

  private static String flowOfProject(String name) {
    return PROJECT + "/" + name;
  }

  private final class FairExecutor extends ThreadPoolExecutor {
    private final ReconcileQueue queue;

    FairExecutor(int number) {
      super(
          number,
          number,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofVirtual().name("reconcile-", 0).factory(),
          // After shutdown, work is left to the next process.
          new ThreadPoolExecutor.DiscardPolicy());
      queue = new ReconcileQueue(number, flowOfProject(Canary.NAME));
    }

    @Override
    public void execute(Runnable reconcile) {
      queue.add(submittedFlow(), submittedWork(), reconcile);
      startNext();
    }

    private void startNext() {
      queue.startNext().ifPresent(started -> super.execute(() -> run(started)));
    }

    private void run(ReconcileQueue.Started started) {
      try {
        gate.execute(started.reconcile());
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
   * Waits for running reconciles and starts no more. Call this before the controllers stop: they
   * clear their caches, and a reconcile would then act on an empty cluster.
   */
  void finish(Duration timeout) {
    threads.getQueue().clear();
    threads.shutdown();
    try {
      if (!threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
