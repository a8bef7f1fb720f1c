package network.mandala.runtime;

import java.time.Duration;

/** Exponential backoff: each delay is {@code factor} times the one before, up to {@code max}. */
public record Backoff(Duration first, int factor, Duration max) {
  /**
   * @param earlierFailures consecutive failures before this one; 0 gives the first delay
   */
  public Duration delay(int earlierFailures) {
    double millis = first.toMillis() * Math.pow(factor, Math.max(0, earlierFailures));
    return millis < max.toMillis() ? Duration.ofMillis((long) millis) : max;
  }
}
