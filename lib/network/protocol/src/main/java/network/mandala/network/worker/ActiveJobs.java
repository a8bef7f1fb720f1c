package network.mandala.network.worker;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Terms;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.Receipt;
import network.mandala.text.PlainText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits jobs and follows them to their end: publishes their receipts, and cancels those whose
 * payer has fallen silent. Thread-safe.
 */
final class ActiveJobs {
  private static final Logger log = LoggerFactory.getLogger(ActiveJobs.class);

  /** A job whose final receipt is not published yet. */
  private static final class Active {
    /** Zero if the payer need not show signs of life. */
    final Duration maxSilence;

    volatile Instant heardAt;
    int publishedWindows;
    boolean canceled;

    /** Whether it came from the executor's list, as after a restart. */
    boolean resumed;

    Active(Duration heartbeatInterval, Instant now) {
      maxSilence = heartbeatInterval.multipliedBy(Timeouts.MISSED_HEARTBEATS);
      heardAt = now;
    }
  }

  private final LocalPeer peer;
  private final JobExecutor executor;
  private final WorkerCounters counters;
  private final Map<JobKey, Active> active = new ConcurrentHashMap<>();

  /** The executor may take a moment to show that a job is published. */
  private final Cache<JobKey, Boolean> published =
      Caffeine.newBuilder().maximumSize(10_000).build();

  ActiveJobs(LocalPeer peer, JobExecutor executor, WorkerCounters counters) {
    this.peer = peer;
    this.executor = executor;
    this.counters = counters;
  }

  /**
   * @param heartbeatInterval of a batch job's payer; zero if it promised none
   */
  Job submit(JobRequest request, String input, Duration heartbeatInterval) throws JobRefused {
    Job job;
    try {
      job = executor.submit(request.withInputBytes(checkedSize(input)), input);
    } catch (JobRefused e) {
      counters.refused(e.reason());
      throw e;
    }
    counters.submitted();
    log.info(
        "Took job {} of {} for the model {}",
        PlainText.excerpt(request.key().jobId()),
        request.key().payer(),
        request.model());
    // A prepaid job goes on, because its payer waits for it instead of going elsewhere.
    var interval =
        job.terms() == Terms.POSTPAID && request.session() == null
            ? heartbeatInterval
            : sessionInterval(job);
    if (!job.published() && published.getIfPresent(job.key()) == null) {
      active.merge(
          job.key(),
          new Active(interval, peer.clock().instant()),
          (old, next) -> old.resumed ? next : old);
    }
    return job;
  }

  private static int checkedSize(String input) throws JobRefused {
    int bytes = input.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0) {
      throw new JobRefused(JobRefused.Reason.INVALID_JOB, "Input data cannot be empty");
    }
    if (bytes > JobRequest.MAX_INPUT_BYTES) {
      throw new JobRefused(
          JobRefused.Reason.INVALID_JOB,
          "The input has %d bytes; the limit is %d.".formatted(bytes, JobRequest.MAX_INPUT_BYTES));
    }
    return bytes;
  }

  private static Duration sessionInterval(Job job) {
    var session = job.request().session();
    return Duration.ofSeconds(session == null ? 0 : session.heartbeatIntervalSeconds());
  }

  /** Records a sign of life of the job's payer. */
  void heardFromPayer(JobKey key) {
    var job = active.get(key);
    if (job != null) {
      job.heardAt = peer.clock().instant();
    }
  }

  /** Takes up the jobs of an earlier process, and repeats a failed {@code markPublished}. */
  void resume() {
    for (var job : executor.jobs()) {
      if (job.published()) {
        continue;
      }
      if (published.getIfPresent(job.key()) != null) {
        executor.markPublished(job.key());
      } else {
        active.computeIfAbsent(job.key(), _ -> resumed(job));
      }
    }
  }

  private Active resumed(Job job) {
    var state = new Active(sessionInterval(job), peer.clock().instant());
    state.resumed = true;
    return state;
  }

  synchronized void follow() {
    // After a restart, receipts would be lost until the first peer is connected.
    boolean isHeard =
        active.values().stream().anyMatch(state -> state.resumed)
            && peer.host().peers().stream()
                .anyMatch(it -> it.topics().contains(MessageType.RECEIPT.topic()));
    active.forEach(
        (key, state) -> {
          var job = executor.find(key).filter(_ -> published.getIfPresent(key) == null);
          if (job.isEmpty()) {
            active.remove(key);
            return;
          }
          cancelIfAbandoned(job.get(), state);
          if (isHeard || !state.resumed) {
            publishReceipts(job.get(), state);
          }
        });
  }

  private void cancelIfAbandoned(Job job, Active state) {
    if (!job.state().isFinished()
        && !state.canceled
        && state.maxSilence.isPositive()
        && peer.clock().instant().isAfter(state.heardAt.plus(state.maxSilence))) {
      log.info(
          "Canceling job {}: its payer has been silent for {} s",
          PlainText.excerpt(job.key().jobId()),
          state.maxSilence.toSeconds());
      executor.cancel(job.key());
      state.canceled = true;
    }
  }

  private void publishReceipts(Job job, Active state) {
    while (state.publishedWindows < job.windows().size()) {
      peer.gossip().publish(Receipt.ofWindow(job, ++state.publishedWindows, peer.key()));
    }
    if (job.state().isFinished()) {
      published.put(job.key(), true);
      active.remove(job.key());
      counters.finished(job);
      if (job.usage() != null) {
        peer.gossip().publish(Receipt.ofJob(job, peer.key()));
      }
      log.info(
          "Job {} of {} is {}",
          PlainText.excerpt(job.key().jobId()),
          job.key().payer(),
          job.state().word());
      executor.markPublished(job.key());
    }
  }
}
