package network.mandala.cli.follow;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mandala.runtime.Pause;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.tenant.service.progress.Progress.Arrived;
import network.mandala.tenant.service.progress.Progress.Underway;
import network.mandala.tenant.service.progress.Waiting;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** {@link Waiting} for a command, which shows the progress on its console. */
public final class Polling {
  private final Console console;

  public Polling(Console console) {
    this.console = console;
  }

  /** Returns what has arrived. */
  public <T> T follow(Supplier<T> look, Function<T, Progress> judge, Duration timeout) {
    return upTo(timeout).follow(look, judge);
  }

  public Waiting upTo(Duration timeout) {
    return new Waiting(
        console::progress,
        timeout,
        "The operation continues; --timeout waits longer",
        Failure::new);
  }

  /** The same for something that may be deleted: {@code judge} then gets null. */
  public <T> T followResource(Supplier<T> look, Function<T, Progress> judge, Duration timeout) {
    return follow(() -> TenantError.ifFound(look).orElse(null), judge, timeout);
  }

  public void awaitGone(Supplier<?> look, String progress, Duration timeout) {
    followResource(look, left -> left == null ? new Arrived() : new Underway(progress), timeout);
  }

  public static void pause() {
    pause(Waiting.PAUSE);
  }

  public static void pause(Duration time) {
    Pause.sleepOrThrow(time, () -> new Failure("interrupted while waiting"));
  }
}
