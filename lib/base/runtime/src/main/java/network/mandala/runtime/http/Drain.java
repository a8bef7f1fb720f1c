package network.mandala.runtime.http;

import java.time.Duration;

/**
 * The first part of a shutdown, in which requests are still accepted. It lasts until they stop: on
 * a busy node, kube-proxy and ingress controllers learn late that a pod is terminating.
 */
final class Drain {
  /** Bounds the drain, because a client that knows the pod's address may never stop. */
  private static final int MAX_QUIET_PERIODS = 3;

  private final Duration quietPeriod;
  private volatile boolean begun;
  private volatile long lastRequestNanos;

  Drain(Duration quietPeriod) {
    this.quietPeriod = quietPeriod;
  }

  boolean hasBegun() {
    return begun;
  }

  void requestArrived() {
    if (begun) {
      lastRequestNanos = System.nanoTime();
    }
  }

  /** Begins, and returns at the end. */
  void run() throws InterruptedException {
    long startNanos = System.nanoTime();
    lastRequestNanos = startNanos;
    begun = true;
    for (var left = quietPeriod; left.isPositive(); ) {
      Thread.sleep(left);
      long now = System.nanoTime();
      left =
          remaining(Duration.ofNanos(now - startNanos), Duration.ofNanos(now - lastRequestNanos));
    }
  }

  Duration remaining(Duration sinceStart, Duration sinceLastRequest) {
    var untilQuiet = quietPeriod.minus(sinceLastRequest);
    var untilLimit = quietPeriod.multipliedBy(MAX_QUIET_PERIODS).minus(sinceStart);
    return untilQuiet.compareTo(untilLimit) < 0 ? untilQuiet : untilLimit;
  }
}
