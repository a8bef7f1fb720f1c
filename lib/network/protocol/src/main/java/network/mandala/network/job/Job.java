package network.mandala.network.job;

import java.time.Instant;
import java.util.List;

/**
 * A snapshot of a job, without its prompt and output.
 *
 * @param startedAt null until it runs
 * @param completedAt null until it has finished
 * @param windows a session's windows so far, in order; each gets a receipt
 * @param usage of the whole job, for its final receipt; null until it has finished, and if nothing
 *     was delivered
 * @param error for the payer; null unless it failed or timed out
 * @param published whether {@link JobExecutor#markPublished} was called
 */
public record Job(
    JobRequest request,
    Terms terms,
    JobState state,
    Instant submittedAt,
    Instant startedAt,
    Instant completedAt,
    List<Usage> windows,
    Usage usage,
    String error,
    boolean published) {

  public Job {
    windows = List.copyOf(windows);
  }

  public JobKey key() {
    return request.key();
  }
}
