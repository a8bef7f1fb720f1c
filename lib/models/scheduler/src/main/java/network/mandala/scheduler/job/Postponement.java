package network.mandala.scheduler.job;

import java.time.Duration;
import network.mandala.scheduler.job.Cause.Reason;

/**
 * Why a job is kept out of the queue, and for how long.
 *
 * @param neededSatoshis a balance that ends the delay early; 0 if funds are not the cause
 */
public record Postponement(Cause why, Duration delay, long neededSatoshis) implements Outcome {
  public static Postponement forFunds(String message, long neededSatoshis) {
    return new Postponement(
        Reason.INSUFFICIENT_FUNDS.because(message), Duration.ofSeconds(30), neededSatoshis);
  }

  public static Postponement briefly(String message) {
    return new Postponement(Reason.QUEUED.because(message), Duration.ofSeconds(2), 0);
  }
}
