package network.mandala.network;

import java.time.Duration;

/**
 * The network's clocks.
 *
 * @param claimWindow how long claims are collected
 * @param takeover how long a chosen peer may be silent, or not start, before the next one is used
 */
public record Timeouts(Duration claimWindow, Duration takeover) {
  public static final Timeouts STANDARD =
      new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(30));

  /** How many peers get a job, one after another. */
  public static final int MAX_ATTEMPTS = 3;

  /** After this many missed signs of life, a job is canceled. */
  public static final int MISSED_HEARTBEATS = 3;

  /** So short that a peer which is cut off stops before the next one takes over. */
  public Duration heartbeatInterval() {
    return Duration.ofSeconds(Math.max(1, takeover.toSeconds() / (2 * MISSED_HEARTBEATS)));
  }
}
