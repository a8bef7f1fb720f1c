package network.mandala.operator;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Keeps the heap near the size of the caches. Each version of a cached object ends as old garbage,
 * and the serial collector lets the heap grow to its limit before it collects any of that. For one
 * thread.
 */
final class OldGeneration implements Runnable {
  static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A start stays below this, and is not slowed. */
  private static final long SMALL_BYTES = 48L << 20;

  private static final long TOLERATED_BYTES = 12L << 20;

  /** What the last full collection left. */
  private long liveBytes;

  /** Does nothing with another collector. */
  @Override
  public void run() {
    for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("Tenured Gen")) {
        long usedBytes = pool.getUsage().getUsed();
        liveBytes = Math.min(liveBytes, usedBytes);
        if (hasGrown(usedBytes, liveBytes)) {
          System.gc();
          liveBytes = pool.getUsage().getUsed();
        }
      }
    }
  }

  /** In proportion to what is live, so that the CPU for an Agent is the same at any size. */
  static boolean hasGrown(long usedBytes, long liveBytes) {
    return usedBytes > SMALL_BYTES
        && usedBytes > liveBytes + Math.max(TOLERATED_BYTES, liveBytes / 4);
  }
}
