package network.mandala.network.worker;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import network.mandala.network.LocalPeer;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.message.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sells the work of a {@link JobExecutor} on the network. */
public final class Worker implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Worker.class);
  private static final Duration JOB_INTERVAL = Duration.ofMillis(100);
  private static final Duration ANNOUNCE_INTERVAL = Duration.ofSeconds(1);

  private final LocalPeer peer;
  private final WorkerCounters counters = new WorkerCounters();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("worker-", 0).factory());
  private final ActiveJobs jobs;
  private final Offers offers;
  private final Announcer announcer;
  private final Consumer<Message> listener;

  private Worker(LocalPeer peer, JobExecutor executor, WorkerSettings settings) {
    this.peer = peer;
    jobs = new ActiveJobs(peer, executor, counters);
    offers = new Offers(peer, executor, jobs, settings, counters, threads);
    announcer = new Announcer(peer, executor, settings);
    listener = offers::onMessage;
  }

  public static Worker start(LocalPeer peer, JobExecutor executor, WorkerSettings settings) {
    var worker = new Worker(peer, executor, settings);
    new PeerQueries(peer, executor, settings, worker.announcer, worker.counters).register();
    new JobQueries(peer, executor, settings, worker.offers, worker.jobs).register();
    peer.gossip().addListener(worker.listener);
    peer.host().onEvent(worker.announcer::onEvent);
    worker.repeat(JOB_INTERVAL, "Following jobs", worker.jobs::follow);
    worker.repeat(ANNOUNCE_INTERVAL, "Resuming jobs", worker.jobs::resume);
    worker.repeat(ANNOUNCE_INTERVAL, "Announcing", worker.announcer::announceIfDue);
    worker.threads.execute(worker::fillDirectory);
    return worker;
  }

  public WorkerCounts counts() {
    return counters.snapshot();
  }

  private void repeat(Duration interval, String name, Runnable task) {
    threads.execute(
        () -> {
          var failure = "";
          try {
            while (isRunning()) {
              try {
                task.run();
                failure = "";
              } catch (RuntimeException e) {
                if (isRunning() && !failure.equals(e.toString())) {
                  log.error("{} failed and is tried again", name, e);
                }
                failure = e.toString();
              }
              Thread.sleep(interval);
            }
          } catch (InterruptedException _) {
            // Closed.
          }
        });
  }

  /** Learns from the first peers what was said before this one joined. */
  private void fillDirectory() {
    try {
      while (isRunning() && peer.directory().refresh(Duration.ofSeconds(10)) == 0) {
        Thread.sleep(Duration.ofSeconds(2));
      }
    } catch (InterruptedException | UncheckedIOException _) {
      // Closed, or the host has ended.
    }
  }

  private boolean isRunning() {
    return !threads.isShutdown() && !peer.host().ended().isDone();
  }

  /**
   * Stops claiming, and publishes the receipts that are due. Drain the executor before this, and
   * close the host after it.
   */
  @Override
  public void close() {
    peer.gossip().removeListener(listener);
    try {
      jobs.follow();
    } catch (UncheckedIOException e) {
      log.warn("The last receipts were not published: {}", e.getMessage());
    } finally {
      threads.shutdownNow();
    }
  }
}
