package network.mandala.bridge.info;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Caches one value briefly, so public routes cannot overload other servers. Thread-safe; callers
 * wait while it loads.
 */
public final class Memoized<T> {
  private final Supplier<T> look;
  private final Duration length;
  private final Clock clock;
  private T value;
  private Instant until = Instant.MIN;

  public Memoized(Supplier<T> look, Duration length, Clock clock) {
    this.look = look;
    this.length = length;
    this.clock = clock;
  }

  public synchronized T get() {
    if (!clock.instant().isBefore(until)) {
      value = look.get();
      until = clock.instant().plus(length);
    }
    return value;
  }
}
