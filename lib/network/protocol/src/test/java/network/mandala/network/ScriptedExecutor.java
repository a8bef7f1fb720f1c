package network.mandala.network;

import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;
import network.mandala.network.message.Receipt;
import network.mandala.network.testing.InMemoryExecutor;

/** An executor whose jobs run until the test ends them. */
final class ScriptedExecutor extends InMemoryExecutor {
  private final Quote quote;

  /** Called for each new job, with its input. */
  volatile BiConsumer<JobKey, String> onSubmit = (key, input) -> complete(key, "echo " + input);

  ScriptedExecutor(long satoshis, Terms terms) {
    quote = new Quote(satoshis, terms);
  }

  void complete(JobKey key, String output) {
    finish(key, JobState.COMPLETED, output, usage(output, quote.satoshis()));
  }

  static Usage usage(String output, long satoshis) {
    return new Usage(Receipt.hashOf(output), 1, 1, satoshis, Instant.now(), Instant.now(), null);
  }

  void finish(JobKey key, JobState state, String output, Usage usage) {
    outputs.put(key, output);
    jobs.compute(
        key,
        (_, it) ->
            new Job(
                it.request(),
                it.terms(),
                state,
                it.submittedAt(),
                it.startedAt(),
                Instant.now(),
                it.windows(),
                usage,
                null,
                false));
  }

  void addWindow(JobKey key, String output) {
    jobs.compute(
        key,
        (_, it) ->
            new Job(
                it.request(),
                it.terms(),
                it.state(),
                it.submittedAt(),
                it.startedAt(),
                null,
                Stream.concat(it.windows().stream(), Stream.of(usage(output, 1))).toList(),
                null,
                null,
                false));
  }

  @Override
  public Capacity capacity() {
    return new Capacity(List.of("tiny"), 10, 0, true, 2048, List.of(), new Capacity.Load(1, 2, 0));
  }

  @Override
  public Quote quote(JobRequest request) throws JobRefused {
    if (!request.model().equals("tiny")) {
      throw new JobRefused(JobRefused.Reason.UNKNOWN_MODEL, "only tiny");
    }
    if (request.maxSatoshis() < quote.satoshis()) {
      throw new JobRefused(JobRefused.Reason.PRICE_TOO_LOW, "too cheap");
    }
    return quote;
  }

  @Override
  public Job submit(JobRequest request, String input) throws JobRefused {
    var job = unfinished(request, quote(request).terms(), JobState.RUNNING, Instant.now());
    if (jobs.putIfAbsent(request.key(), job) == null) {
      onSubmit.accept(request.key(), input);
    }
    return jobs.get(request.key());
  }

  @Override
  public boolean cancel(JobKey key) {
    boolean isRunning = !jobs.get(key).state().isFinished();
    if (isRunning) {
      finish(key, JobState.CANCELLED, "", null);
    }
    return isRunning;
  }
}
