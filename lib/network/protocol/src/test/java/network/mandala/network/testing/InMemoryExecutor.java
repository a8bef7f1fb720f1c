package network.mandala.network.testing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.OutputPage;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;

/** Keeps the jobs of a test's executor. A subclass decides what they cost and how they end. */
public abstract class InMemoryExecutor implements JobExecutor {
  public final Map<JobKey, Job> jobs = new ConcurrentHashMap<>();
  protected final Map<JobKey, String> outputs = new ConcurrentHashMap<>();

  protected static Job unfinished(JobRequest request, Terms terms, JobState state, Instant now) {
    var startedAt = state == JobState.PENDING ? null : now;
    return new Job(request, terms, state, now, startedAt, null, List.of(), null, null, false);
  }

  protected static Job completed(JobRequest request, Terms terms, Usage usage, Instant now) {
    return new Job(
        request, terms, JobState.COMPLETED, now, now, now, List.of(), usage, null, false);
  }

  @Override
  public Optional<Job> find(JobKey key) {
    return Optional.ofNullable(jobs.get(key));
  }

  @Override
  public List<Job> jobs() {
    return List.copyOf(jobs.values());
  }

  @Override
  public OutputPage output(JobKey key, long offset, int maxLength) {
    return OutputPage.of(outputs.getOrDefault(key, ""), offset, maxLength);
  }

  @Override
  public boolean cancel(JobKey key) {
    var job = jobs.get(key);
    return job != null
        && !job.state().isFinished()
        && jobs.replace(key, job, changed(job, JobState.CANCELLED, job.startedAt(), false));
  }

  @Override
  public void markPublished(JobKey key) {
    jobs.computeIfPresent(key, (_, job) -> changed(job, job.state(), job.completedAt(), true));
  }

  private static Job changed(Job job, JobState state, Instant completedAt, boolean published) {
    return new Job(
        job.request(),
        job.terms(),
        state,
        job.submittedAt(),
        job.startedAt(),
        completedAt,
        job.windows(),
        job.usage(),
        job.error(),
        published);
  }
}
