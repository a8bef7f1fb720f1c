package network.mandala.market.job;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mandala.market.cluster.ClusterWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates an executor after each change in the cluster, on one thread, until it is closed. */
public final class ClusterSync implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ClusterSync.class);

  /** For what no watch reports: the windows of sessions, and reads that failed. */
  private static final int INTERVAL_MILLIS = 500;

  private final Semaphore changes = new Semaphore(0);
  private final CompletableFuture<Boolean> firstUpdate = new CompletableFuture<>();
  private final ClusterWatch watch;
  private final ClusterExecutor executor;
  private final Thread thread;

  public ClusterSync(
      KubernetesClient client,
      Collection<String> payingProjects,
      Collection<String> sharedProjects,
      ClusterExecutor executor,
      Clock clock) {
    this.executor = executor;
    watch = new ClusterWatch(client, payingProjects, sharedProjects, changes::release, clock);
    thread = Thread.ofVirtual().name("cluster").start(this::run);
  }

  /** Waits until the executor knows all stored jobs. Returns false if it was closed before. */
  public boolean awaitFirstUpdate() {
    return firstUpdate.join();
  }

  private void run() {
    try (watch) {
      while (true) {
        changes.tryAcquire(INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        changes.drainPermits();
        update();
      }
    } catch (InterruptedException _) {
      firstUpdate.complete(false);
    }
  }

  private void update() {
    try {
      if (watch.observe().filter(executor::update).isPresent()) {
        firstUpdate.complete(true);
      }
    } catch (RuntimeException e) {
      log.error("Reading the cluster failed and will run again", e);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(INTERVAL_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
