package network.mandala.tenant.service.progress;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.progress.Progress.Arrived;
import network.mandala.tenant.service.progress.Progress.Stuck;
import network.mandala.tenant.service.progress.Progress.Underway;

/**
 * Waits by asking again and again. A server that is away for a while does not end the wait.
 *
 * @param progress gets each new status
 * @param afterTimeout tells the reader what to do then
 * @param failure makes the exception for a message
 */
public record Waiting(
    Consumer<String> progress,
    Duration timeout,
    String afterTimeout,
    Function<String, RuntimeException> failure) {
  public static final Duration PAUSE = Duration.ofMillis(400);

  /** At first, since most changes take a few seconds. */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(150);

  private static final int SHORT_PAUSES = 40;

  /** Returns what has arrived. */
  public <T> T follow(Supplier<T> look, Function<T, Progress> judge) {
    long start = System.nanoTime();
    Progress before = null;
    for (int looks = 0; ; looks++) {
      T seen = null;
      Progress now;
      try {
        seen = look.get();
        now = judge.apply(seen);
      } catch (TenantError e) {
        if (e.code() != ErrorCode.UNAVAILABLE && e.code() != ErrorCode.RATE_LIMITED) {
          throw e;
        }
        now = new Underway(e.getMessage());
      }
      switch (now) {
        case Arrived _ -> {
          return seen;
        }
        case Stuck stuck -> throw failure.apply(stuck.message());
        case Underway underway -> {
          if (!underway.equals(before)) {
            progress.accept(underway.line());
          }
          if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) > 0) {
            throw failure.apply(
                "timed out after %d s; last status: %s. %s"
                    .formatted(timeout.toSeconds(), underway.withoutPeriod(), afterTimeout));
          }
        }
      }
      before = now;
      pause(looks < SHORT_PAUSES ? SHORT_PAUSE : PAUSE);
    }
  }

  private void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw failure.apply("interrupted while waiting");
    }
  }
}
