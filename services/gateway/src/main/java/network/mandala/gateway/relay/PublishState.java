package network.mandala.gateway.relay;

import java.time.Duration;
import java.time.Instant;
import network.mandala.runtime.Backoff;

/**
 * The publication state of one relay.
 *
 * @param content what it last accepted, and {@code at} when; empty if nothing
 * @param failures since then
 */
record PublishState(String content, Instant at, int failures, Instant cooldownUntil) {
  static final PublishState NONE = new PublishState("", Instant.EPOCH, 0, Instant.EPOCH);

  private static final Duration MOMENT = Duration.ofMinutes(1);
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofSeconds(30), 2, Duration.ofMinutes(64));

  /** Whether the relay has the current content, or was updated a moment ago. */
  boolean isCurrent(String current, Instant now, Duration every) {
    var again = content.equals(current) || every.compareTo(MOMENT) < 0 ? every : MOMENT;
    return now.isBefore(at.plus(again));
  }

  boolean isCoolingDown(Instant now) {
    return now.isBefore(cooldownUntil);
  }

  PublishState took(String current, Instant now) {
    return new PublishState(current, now, 0, Instant.EPOCH);
  }

  PublishState failed(Instant now) {
    return new PublishState(content, at, failures + 1, now.plus(BACKOFF.delay(failures)));
  }
}
