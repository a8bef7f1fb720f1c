package network.mandala.peer.monitor;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;

/** The peer's own errors of the last five minutes, so that its health recovers. Thread-safe. */
public final class RecentErrors {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final int MAX_COUNTED = 1000;

  private final InstantSource clock;
  private final Deque<Instant> times = new ArrayDeque<>();
  private String last;

  public RecentErrors(InstantSource clock) {
    this.clock = clock;
  }

  public synchronized void add(String component, String message) {
    last = "[" + component + "] " + message;
    times.add(clock.instant());
    if (times.size() > MAX_COUNTED) {
      times.remove();
    }
  }

  synchronized int count() {
    var since = clock.instant().minus(WINDOW);
    times.removeIf(time -> time.isBefore(since));
    return times.size();
  }

  /** Null if there has been none. */
  synchronized String last() {
    return last;
  }
}
