package network.mandala.gateway.request;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** A fixed-window rate limit per key. Thread-safe. */
public final class RateLimit {
  private final long windowMillis;
  private final Map<String, Integer> counts = new HashMap<>();
  private long window;

  public RateLimit(Duration window) {
    this.windowMillis = Math.max(1, window.toMillis());
  }

  /** A limit of 0 allows everything. */
  public synchronized boolean allows(String key, int max, Instant now) {
    if (max == 0) {
      return true;
    }
    long current = now.toEpochMilli() / windowMillis;
    if (current != window) {
      window = current;
      counts.clear();
    }
    return counts.merge(key, 1, Integer::sum) <= max;
  }
}
