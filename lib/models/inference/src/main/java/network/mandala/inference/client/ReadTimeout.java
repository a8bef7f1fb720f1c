package network.mandala.inference.client;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/** Closes a stream after a timeout, which unblocks its reader. */
final class ReadTimeout implements Closeable {
  private final Thread thread;
  private volatile boolean over;

  private ReadTimeout(Closeable stream, Duration max) {
    this.thread =
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    Thread.sleep(max);
                    over = true;
                    stream.close();
                  } catch (InterruptedException e) {
                    // Canceled before the timeout.
                    Thread.currentThread().interrupt();
                  } catch (IOException e) {
                    // The reader will see the failure.
                    over = true;
                  }
                });
  }

  static ReadTimeout of(Closeable stream, Duration max) {
    return new ReadTimeout(stream, max);
  }

  boolean isOver() {
    return over;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
