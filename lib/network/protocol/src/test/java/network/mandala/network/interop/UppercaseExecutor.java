package network.mandala.network.interop;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;
import network.mandala.network.message.Receipt;
import network.mandala.network.testing.InMemoryExecutor;

/** Repeats a prompt in capitals at once, for any reward. The prompt {@code wait} stays pending. */
final class UppercaseExecutor extends InMemoryExecutor {
  static final String MODEL = "tiny";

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
                ? unfinished(request, Terms.POSTPAID, JobState.PENDING, now)
                : completed(request, Terms.POSTPAID, usage, now));
  }
}
