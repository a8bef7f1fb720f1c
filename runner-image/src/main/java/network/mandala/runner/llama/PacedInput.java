package network.mandala.runner.llama;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Pauses when it has read all that there is, so that a fast model's tokens are passed on a few at a
 * time. Each time that the runner and the gateway wake up, they take a core from llama-server, and
 * all its threads wait for that core. The first read is not delayed, and no other by more than two
 * pauses.
 */
final class PacedInput extends FilterInputStream {
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** After this much at once, more may be on its way, and a pause would limit the throughput. */
  private static final int BACKLOG_BYTES = 4096;

  private final Runnable pause;
  private long burstBytes;
  private boolean pacing = true;

  PacedInput(InputStream in) {
    // An interrupt ends the pause, and then the read.
    this(in, () -> LockSupport.parkNanos(PAUSE.toNanos()));
  }

  PacedInput(InputStream in, Runnable pause) {
    super(in);
    this.pause = pause;
  }

  /** Call at the last event, because the stream does not show that its end has arrived. */
  void stopPacing() {
    pacing = false;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (burstBytes > 0 && in.available() == 0) {
      if (pacing && burstBytes < BACKLOG_BYTES) {
        pause.run();
      }
      burstBytes = 0;
    }
    int count = in.read(bytes, offset, length);
    burstBytes += count;
    return count;
  }
}
