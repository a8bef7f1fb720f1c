package network.mandala.market.job;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.crds.job.InferenceJob;
import network.mandala.market.policy.RequestLimits;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the market's jobs in memory, in step with their InferenceJobs. One thread calls {@link
 * #update}; the rest is thread-safe.
 */
final class JobTracker {
  private static final Logger log = LoggerFactory.getLogger(JobTracker.class);

  /** How long the watch may take to show a job that was just created. */
  private static final Duration WATCH_DELAY = Duration.ofMinutes(2);

  private final Map<JobKey, TrackedJob> jobs = new ConcurrentHashMap<>();

  /** Orders never change, so each InferenceJob is verified once. By UID. */
  private final Map<String, Optional<Order>> orders = new ConcurrentHashMap<>();

  private final JobResources resources;
  private final JobReader reader;
  private final JobMetrics metrics;
  private final Clock clock;

  JobTracker(JobResources resources, JobReader reader, JobMetrics metrics, Clock clock) {
    this.resources = resources;
    this.reader = reader;
    this.metrics = metrics;
    this.clock = clock;
  }

  Optional<TrackedJob> find(JobKey key) {
    return Optional.ofNullable(jobs.get(key));
  }

  Collection<TrackedJob> all() {
    return jobs.values();
  }

  TrackedJob add(Order order) {
    return jobs.computeIfAbsent(order.key(), _ -> TrackedJob.submitted(order));
  }

  void markPublished(JobKey key) {
    jobs.computeIfPresent(key, (_, tracked) -> tracked.published());
  }

  /** Returns whether every job could be read. The others are read again next time. */
  boolean update(List<InferenceJob> watched) {
    var uids = new HashSet<String>();
    var present = new HashSet<JobKey>();
    boolean isComplete = true;
    for (var resource : watched) {
      var uid = resource.getMetadata().getUid();
      uids.add(uid);
      var order = orders.computeIfAbsent(uid, _ -> resources.orderOf(resource));
      if (order.isPresent()) {
        present.add(order.get().key());
        isComplete &= refresh(order.get(), resource);
      }
    }
    orders.keySet().retainAll(uids);
    jobs.values().stream()
        .filter(tracked -> !present.contains(tracked.order().key()))
        .forEach(this::forgetOrFail);
    return isComplete;
  }

  private boolean refresh(Order order, InferenceJob resource) {
    var known = jobs.get(order.key());
    if (known != null && !isOutdated(known, resource)) {
      return true;
    }
    try {
      var after = reader.read(known == null ? TrackedJob.submitted(order) : known, resource);
      jobs.put(order.key(), after);
      if (known != null && after.job().state().isFinished()) {
        finished(after);
      }
      return true;
    } catch (KubernetesClientException e) {
      log.warn("Cannot read the Secrets of job {}: status {}", order.jobName(), e.getCode());
      return false;
    }
  }

  /** A result is final. A session's windows come without a change of its InferenceJob. */
  private static boolean isOutdated(TrackedJob known, InferenceJob resource) {
    var job = known.job();
    return !job.state().isFinished()
        && (!resource.getMetadata().getResourceVersion().equals(known.version())
            || (job.state() == JobState.RUNNING && job.request().session() != null));
  }

  /** A deleted job is remembered for as long as its offer could be repeated. */
  private void forgetOrFail(TrackedJob tracked) {
    var now = clock.instant();
    var submittedAt = tracked.order().submittedAt();
    if (tracked.job().state().isFinished()) {
      if (now.isAfter(submittedAt.plus(RequestLimits.RETENTION))) {
        jobs.remove(tracked.order().key());
      }
    } else if (tracked.version() != null || now.isAfter(submittedAt.plus(WATCH_DELAY))) {
      var deleted = tracked.deleted(now);
      jobs.put(tracked.order().key(), deleted);
      finished(deleted);
    }
  }

  private void finished(TrackedJob tracked) {
    var order = tracked.order();
    metrics.finished(tracked.job());
    log.info("Job {} of Project {}: {}", order.jobName(), order.project(), tracked.job().state());
  }
}
