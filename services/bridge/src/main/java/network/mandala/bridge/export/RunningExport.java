package network.mandala.bridge.export;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Watches the export on the thread that creates it, so that another thread can stop it. */
final class RunningExport implements AutoCloseable {
  /** In this time it must reach its next step, or write {@link #STEP_BYTES}. */
  private static final Duration STEP_TIME = Duration.ofMinutes(15);

  static final Duration DOWNLOAD_TIME = Duration.ofHours(4);
  private static final int STEP_BYTES = 16 << 20;

  private static final String NO_ACCESS = "the access of whoever started it has ended";

  /** The caller of a scheduled export limits its time. */
  enum Kind {
    DOWNLOAD,
    SCHEDULED
  }

  private final Thread thread = Thread.currentThread();
  private final Kind kind;
  private final BooleanSupplier isAllowed;
  private final Clock clock;
  private final Instant start;
  private volatile Instant deadline;
  private volatile String whyStopped;
  private boolean isOver;

  RunningExport(Kind kind, BooleanSupplier isAllowed, Clock clock) {
    this.kind = kind;
    this.isAllowed = isAllowed;
    this.clock = clock;
    start = clock.instant();
    deadline = start.plus(STEP_TIME);
  }

  Kind kind() {
    return kind;
  }

  void requireAllowed() throws IOException {
    if (!isAllowed.getAsBoolean()) {
      throw new IOException(NO_ACCESS);
    }
  }

  void advance() {
    deadline = clock.instant().plus(STEP_TIME);
  }

  OutputStream watch(OutputStream target) {
    return new FilterOutputStream(target) {
      private long bytes;

      @Override
      public void write(byte[] chunk, int offset, int length) throws IOException {
        if (whyStopped != null) {
          throw new IOException(whyStopped);
        }
        out.write(chunk, offset, length);
        bytes += length;
        if (bytes >= STEP_BYTES) {
          bytes = 0;
          advance();
        }
      }
    };
  }

  void stopIfDue() {
    var now = clock.instant();
    if (kind == Kind.DOWNLOAD && now.isAfter(start.plus(DOWNLOAD_TIME))) {
      stop(
          "its download took more than %d hours: run 'mandala agent export'"
              .formatted(DOWNLOAD_TIME.toHours()));
    } else if (now.isAfter(deadline)) {
      stop(
          "it moved less than %d MiB in %d minutes: export again"
              .formatted(STEP_BYTES >> 20, STEP_TIME.toMinutes()));
    } else if (!isAllowed.getAsBoolean()) {
      stop(NO_ACCESS);
    }
  }

  /** The interruption also ends a virtual thread's write to a peer that does not read. */
  synchronized void stop(String why) {
    if (!isOver) {
      whyStopped = why;
      thread.interrupt();
    }
  }

  Optional<String> whyStopped() {
    return Optional.ofNullable(whyStopped);
  }

  /** The thread goes on with other work, so it loses the interruption of {@link #stop}. */
  @Override
  public synchronized void close() {
    isOver = true;
    if (whyStopped != null) {
      Thread.interrupted();
    }
  }
}
