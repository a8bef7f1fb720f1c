package network.mandala.network.worker;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobState;

/** Counts what a worker does. Thread-safe. */
final class WorkerCounters {
  private final Map<JobRefused.Reason, Long> refused = new EnumMap<>(JobRefused.Reason.class);
  private long claimed;
  private long submitted;
  private long completed;
  private long failed;
  private long canceled;
  private long tokens;
  private Duration processingTime = Duration.ZERO;

  WorkerCounters() {
    Arrays.stream(JobRefused.Reason.values()).forEach(reason -> refused.put(reason, 0L));
  }

  synchronized void claimed() {
    claimed++;
  }

  synchronized void refused(JobRefused.Reason reason) {
    refused.merge(reason, 1L, Long::sum);
  }

  synchronized void submitted() {
    submitted++;
  }

  synchronized void finished(Job job) {
    var usage = job.usage();
    if (usage != null) {
      tokens += usage.inputTokens() + usage.outputTokens();
    }
    if (job.state() == JobState.COMPLETED && usage != null) {
      completed++;
      processingTime =
          processingTime.plus(Duration.between(usage.startedAt(), usage.completedAt()));
    } else if (job.state() == JobState.CANCELLED) {
      canceled++;
    } else {
      failed++;
    }
  }

  synchronized WorkerCounts snapshot() {
    return new WorkerCounts(
        claimed,
        Map.copyOf(refused),
        submitted,
        completed,
        failed,
        canceled,
        tokens,
        processingTime);
  }
}
