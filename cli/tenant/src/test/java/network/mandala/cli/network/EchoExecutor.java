package network.mandala.cli.network;

import java.time.Instant;
import java.util.List;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Usage;
import network.mandala.network.message.Receipt;
import network.mandala.network.testing.InMemoryExecutor;

/** Serves one model, which repeats its prompt, for one satoshi less than it claims. */
final class EchoExecutor extends InMemoryExecutor {
  /** A job with this prompt runs until it is canceled. */
  static final String ENDLESS = "never end";

  enum Conduct {
    HONEST,
    WRONG_HASH
  }

  private final String model;
  private final Quote quote;
  private final Conduct conduct;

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
                ? unfinished(request, quote.terms(), JobState.RUNNING, now)
                : completed(request, quote.terms(), usage, now));
  }
}
