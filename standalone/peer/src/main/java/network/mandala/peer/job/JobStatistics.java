package network.mandala.peer.job;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobState;
import network.mandala.peer.load.LoadDecision;

/** Counts since the start, and the durations of the last 1000 completed jobs. Thread-safe. */
public final class JobStatistics {
  private static final int SAMPLES = 1000;

  /** In lower case, the name is that of the metric. */
  public enum Counter {
    JOBS_SUBMITTED,
    JOBS_ACCEPTED,
    /** Offers and jobs that were refused for load or a full queue. */
    JOBS_REJECTED,
    JOBS_THROTTLED,
    JOBS_DEFERRED,
    JOBS_COMPLETED,
    /** Includes timeouts. */
    JOBS_FAILED,
    JOBS_CANCELLED,
    /** Jobs that reached the model. */
    INFERENCES_EXECUTED,
    INFERENCES_FAILED,
    TOTAL_TOKENS_PROCESSED,
    TOTAL_THROTTLE_DELAY_MS,
    MEMORY_CLEANUPS,
    /** Jobs that started after waiting 30 seconds, which had raised their priority. */
    STARVATION_PREVENTIONS
  }

  private record Sample(long processingMillis, long inferenceMillis) {}

  private final Map<Counter, Long> counts = new EnumMap<>(Counter.class);
  private final Deque<Sample> samples = new ArrayDeque<>();

  synchronized void add(Counter counter, long amount) {
    counts.merge(counter, amount, Long::sum);
  }

  void decided(LoadDecision decision) {
    add(Counter.JOBS_SUBMITTED, 1);
    switch (decision) {
      case LoadDecision.Accept _ -> add(Counter.JOBS_ACCEPTED, 1);
      case LoadDecision.Defer _ -> add(Counter.JOBS_DEFERRED, 1);
      case LoadDecision.Reject _ -> add(Counter.JOBS_REJECTED, 1);
      case LoadDecision.Throttle(var delay) -> {
        add(Counter.JOBS_THROTTLED, 1);
        add(Counter.TOTAL_THROTTLE_DELAY_MS, delay.toMillis());
      }
    }
  }

  synchronized void finished(Job job) {
    if (job.usage() != null) {
      add(Counter.TOTAL_TOKENS_PROCESSED, job.usage().inputTokens() + job.usage().outputTokens());
    }
    if (job.state() == JobState.COMPLETED) {
      add(Counter.JOBS_COMPLETED, 1);
      add(Counter.INFERENCES_EXECUTED, 1);
      samples.add(
          new Sample(
              Duration.between(job.submittedAt(), job.completedAt()).toMillis(),
              Duration.between(job.startedAt(), job.completedAt()).toMillis()));
      if (samples.size() > SAMPLES) {
        samples.remove();
      }
    } else if (job.state() == JobState.CANCELLED) {
      add(Counter.JOBS_CANCELLED, 1);
    } else {
      add(Counter.JOBS_FAILED, 1);
      add(Counter.INFERENCES_FAILED, job.startedAt() == null ? 0 : 1);
    }
  }

  public synchronized long count(Counter counter) {
    return counts.getOrDefault(counter, 0L);
  }

  /** With the time in the queue. */
  public synchronized double averageProcessingMillis() {
    return samples.stream().mapToLong(Sample::processingMillis).average().orElse(0);
  }

  public synchronized double averageInferenceMillis() {
    return samples.stream().mapToLong(Sample::inferenceMillis).average().orElse(0);
  }

  /** By nearest rank; 0 without samples. */
  public synchronized long processingMillisAtPercentile(int percent) {
    var sorted = samples.stream().mapToLong(Sample::processingMillis).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[Math.ceilDiv(percent * sorted.length, 100) - 1];
  }
}
