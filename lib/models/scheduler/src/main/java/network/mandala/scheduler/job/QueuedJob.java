package network.mandala.scheduler.job;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.LongStream;

/**
 * A job as submitted to the scheduler.
 *
 * @param generation changes when the job is edited, which ends its backoff
 * @param project the ID of the project whose share and funds it uses
 * @param weight see {@link #weight(long, int)}
 * @param rank lower goes first within a project; see {@link #rank(Instant, int)}
 */
public record QueuedJob(
    String uid,
    String name,
    long generation,
    String project,
    int weight,
    long rank,
    JobRequirements requirements) {
  /** Waiting this long raises the priority by one. */
  private static final Duration AGING = Duration.ofSeconds(30);

  /**
   * A project's share grows with its spending, up to four times. A negative priority halves it. A
   * positive one is free, so it gains nothing against other projects.
   */
  public static int weight(long satoshisPerHour, int priority) {
    int share =
        1
            + (int)
                LongStream.of(1_000, 10_000, 100_000)
                    .filter(tier -> satoshisPerHour > tier)
                    .count();
    return priority < 0 ? share : 2 * share;
  }

  /** All jobs age at the same rate, so their order never changes while they wait. */
  public static long rank(Instant created, int priority) {
    return created.toEpochMilli() - priority * AGING.toMillis();
  }

  /** Whether the priority is still negative after aging. */
  public boolean isPreemptible(Instant now) {
    return rank > now.toEpochMilli();
  }
}
