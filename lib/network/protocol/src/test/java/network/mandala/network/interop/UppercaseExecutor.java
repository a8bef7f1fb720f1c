package network.mandala.network.interop;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.OutputPage;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;
import network.mandala.network.message.Receipt;

/** Repeats a prompt in capitals at once, for any reward. The prompt {@code wait} stays pending. */
final class UppercaseExecutor implements JobExecutor {
  static final String MODEL = "tiny";

  private final Map<JobKey, Job> jobs = new ConcurrentHashMap<>();
  private final Map<JobKey, String> outputs = new ConcurrentHashMap<>();

  @Override
  public Capacity capacity() {
    return new Capacity(
        List.of(MODEL),
        10,
        0,
        true,
        2048,
        List.of(new Capacity.Gpu("T4", "nvidia", 16)),
        new Capacity.Load(1L << 30, 8L << 30, 5));
  }

  @Override
  public Quote quote(JobRequest request) throws JobRefused {
    if (!request.model().equals(MODEL)) {
      throw new JobRefused(JobRefused.Reason.UNKNOWN_MODEL, "There is only " + MODEL + ".");
    }
    return new Quote(Math.min(3, request.maxSatoshis()), Terms.POSTPAID);
  }

  @Override
  public Job submit(JobRequest request, String input) throws JobRefused {
    var now = Instant.now();
    var output = input.toUpperCase(Locale.ROOT);
    var usage = new Usage(Receipt.hashOf(output), 2, 2, quote(request).satoshis(), now, now, null);
    outputs.put(request.key(), output);
    return jobs.computeIfAbsent(
        request.key(),
        _ ->
            input.equals("wait")
                ? new Job(
                    request,
                    Terms.POSTPAID,
                    JobState.PENDING,
                    now,
                    null,
                    null,
                    List.of(),
                    null,
                    null,
                    false)
                : new Job(
                    request,
                    Terms.POSTPAID,
                    JobState.COMPLETED,
                    now,
                    now,
                    now,
                    List.of(),
                    usage,
                    null,
                    false));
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
    return OutputPage.of(outputs.get(key), offset, maxLength);
  }

  @Override
  public boolean cancel(JobKey key) {
    var job = jobs.get(key);
    return !job.state().isFinished()
        && jobs.replace(key, job, changed(job, JobState.CANCELLED, false));
  }

  @Override
  public void markPublished(JobKey key) {
    jobs.computeIfPresent(key, (_, job) -> changed(job, job.state(), true));
  }

  private static Job changed(Job job, JobState state, boolean published) {
    return new Job(
        job.request(),
        job.terms(),
        state,
        job.submittedAt(),
        job.startedAt(),
        job.completedAt(),
        job.windows(),
        job.usage(),
        null,
        published);
  }
}
