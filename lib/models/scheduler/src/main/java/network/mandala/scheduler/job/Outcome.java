package network.mandala.scheduler.job;

import java.time.Instant;
import java.util.List;
import network.mandala.identity.job.JobReceipt;

/** The result of one call to a Runner. */
public sealed interface Outcome permits Outcome.Final, Outcome.Lost, Postponement {
  /** The job is over. */
  sealed interface Final extends Outcome {}

  /**
   * There is output to store and to charge for.
   *
   * @param why completion, or what cut the output short
   * @param windows the receipts of a session
   */
  record Delivered(
      Cause why,
      String output,
      long inputTokens,
      long outputTokens,
      Instant startedAt,
      Instant endedAt,
      List<JobReceipt> windows)
      implements Final {
    Delivered because(Cause why) {
      return new Delivered(why, output, inputTokens, outputTokens, startedAt, endedAt, windows);
    }
  }

  /** There is no output, and a retry would not help. */
  record Failed(Cause why) implements Final {}

  /**
   * The call broke off and may be retried.
   *
   * @param partial what a session has stored; null if nothing
   */
  record Lost(String error, Delivered partial) implements Outcome {
    public Final giveUp(Cause why) {
      return partial == null ? new Failed(why) : partial.because(why);
    }
  }
}
