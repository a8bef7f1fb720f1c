package network.mandala.wallet.chain;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** Spaces requests evenly, a sixth below a service's rate. Thread-safe. */
public final class RequestPace {
  private static final Duration SECOND_WITH_MARGIN = Duration.ofMillis(1200);

  /** A longer wait means that the clock was set back. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private final Duration gap;
  private final Clock clock;
  private final Consumer<Duration> sleep;
  private Instant next = Instant.EPOCH;

  public RequestPace(int perSecond, Clock clock, Consumer<Duration> sleep) {
    this.gap = SECOND_WITH_MARGIN.dividedBy(perSecond);
    this.clock = clock;
    this.sleep = sleep;
  }

  public static RequestPace of(int perSecond) {
    return new RequestPace(perSecond, Clock.systemUTC(), RequestPace::sleep);
  }

  /** Returns when the next request may be sent. */
  public void await() {
    sleep.accept(reserve());
  }

  private synchronized Duration reserve() {
    var now = clock.instant();
    var turn = next.isBefore(now) || next.isAfter(now.plus(MAX_WAIT)) ? now : next;
    next = turn.plus(gap);
    return Duration.between(now, turn);
  }

  /** Waits between two requests. An interruption ends the work, and the thread keeps its flag. */
  static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new ChainServiceUnavailable("the bridge is shutting down");
    }
  }
}
