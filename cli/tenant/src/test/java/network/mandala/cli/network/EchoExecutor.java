package network.mandala.cli.network;

import java.time.Instant;
import java.util.List;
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
import network.mandala.network.job.Usage;
import network.mandala.network.message.Receipt;

/** Serves one model, which repeats its prompt, for one satoshi less than it claims. */
final class EchoExecutor implements JobExecutor {
  /** A job with this prompt runs until it is canceled. */
  static final String ENDLESS = "never end";

  enum Conduct {
    HONEST,
    WRONG_HASH
  }

  private final String model;
  private final Quote quote;
  private final Conduct conduct;
  private final Map<JobKey, Job> jobs = new ConcurrentHashMap<>();
  private final Map<JobKey, String> outputs = new ConcurrentHashMap<>();

  EchoExecutor(String model, Quote quote, Conduct conduct) {
    this.model = model;
    this.quote = quote;
    this.conduct = conduct;
  }

  @Override
  public Capacity capacity() {
    return new Capacity(List.of(model), 10, 0, true, 2048, List.of(), new Capacity.Load(0, 0, 0));
  }

  @Override
  public Quote quote(JobRequest request) throws JobRefused {
    if (!request.model().equals(model)) {
      throw new JobRefused(JobRefused.Reason.UNKNOWN_MODEL, "not here");
    }
    if (request.maxSatoshis() < quote.satoshis()) {
      throw new JobRefused(JobRefused.Reason.PRICE_TOO_LOW, "too little");
    }
    return quote;
  }

  @Override
  public Job submit(JobRequest request, String input) {
    var now = Instant.now();
    var output = "you said: " + input;
    var hash = Receipt.hashOf(conduct == Conduct.HONEST ? output : "something else");
    var usage = new Usage(hash, 3, 5, quote.satoshis() - 1, now, now, null);
    outputs.put(request.key(), output);
    return jobs.computeIfAbsent(
        request.key(),
        _ ->
            input.equals(ENDLESS)
                ? new Job(
                    request,
                    quote.terms(),
                    JobState.RUNNING,
                    now,
                    now,
                    null,
                    List.of(),
                    null,
                    null,
                    false)
                : new Job(
                    request,
                    quote.terms(),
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
    return OutputPage.of(outputs.getOrDefault(key, ""), offset, maxLength);
  }

  @Override
  public boolean cancel(JobKey key) {
    var job = jobs.get(key);
    if (job == null || job.state().isFinished()) {
      return false;
    }
    jobs.put(key, finished(job, JobState.CANCELLED, false));
    return true;
  }

  @Override
  public void markPublished(JobKey key) {
    jobs.computeIfPresent(key, (_, job) -> finished(job, job.state(), true));
  }

  private static Job finished(Job job, JobState state, boolean published) {
    return new Job(
        job.request(),
        job.terms(),
        state,
        job.submittedAt(),
        job.startedAt(),
        job.startedAt(),
        List.of(),
        job.usage(),
        null,
        published);
  }
}
