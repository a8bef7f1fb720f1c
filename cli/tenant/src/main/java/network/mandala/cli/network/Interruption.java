package network.mandala.cli.network;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mandala.terminal.AtExit;

/**
 * Turns Ctrl-C into an interrupt of the thread that creates it, and keeps the process alive until
 * that thread closes it.
 */
final class Interruption implements AutoCloseable {
  private static final Duration GRACE = Duration.ofSeconds(15);

  private final Thread owner = Thread.currentThread();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtExit hook;
  private boolean isArmed = true;
  private boolean hasHappened;

  Interruption() {
    hook = new AtExit(this::interruptAndWait);
  }

  /** From now on Ctrl-C only waits, so that what was paid for is shown and stored. */
  synchronized void disarm() {
    isArmed = false;
    Thread.interrupted();
  }

  synchronized boolean hasHappened() {
    return hasHappened;
  }

  private void interruptAndWait() {
    synchronized (this) {
      if (isArmed) {
        hasHappened = true;
        owner.interrupt();
      }
    }
    try {
      closed.await(GRACE.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    hook.cancel();
  }
}
