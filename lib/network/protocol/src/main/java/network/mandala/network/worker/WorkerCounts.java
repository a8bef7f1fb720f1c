package network.mandala.network.worker;

import java.time.Duration;
import java.util.Map;
import network.mandala.network.job.JobRefused;

/**
 * Offers and jobs since the start.
 *
 * @param refused offers that were not claimed and jobs that were not taken
 * @param failed also those that timed out
 * @param processingTime of the completed jobs together
 */
public record WorkerCounts(
    long claimed,
    Map<JobRefused.Reason, Long> refused,
    long submitted,
    long completed,
    long failed,
    long canceled,
    long tokens,
    Duration processingTime) {

  public double averageProcessingMillis() {
    return completed == 0 ? 0 : (double) processingTime.toMillis() / completed;
  }
}
