package network.mandala.bridge.access;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mandala.runtime.http.Refusal;

/** Bounds what requests use together. They wait in the order of their arrival. Thread-safe. */
final class Capacity {
  private final Semaphore free;
  private final Duration maxWait;

  Capacity(int units, Duration maxWait) {
    this.free = new Semaphore(units, true);
    this.maxWait = maxWait;
  }

  /** Refuses with 503 if the units do not become free in time. */
  <T> T using(int units, Supplier<T> work) {
    try {
      if (!free.tryAcquire(units, maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
        throw Refusal.of(503, "The bridge is busy; try again");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Refusal.of(503, "The bridge is shutting down; try again");
    }
    try {
      return work.get();
    } finally {
      free.release(units);
    }
  }
}
