package network.mandala.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives back the heap that a burst of work left behind. The serial collector shrinks a heap only in
 * a full collection, and a process at rest may have none for days. For one thread.
 */
final class HeapShrinker implements Runnable {
  static final Duration INTERVAL = Duration.ofMinutes(1);

  /** A tenth of a core: a busier process would notice the pause, and grow again. */
  private static final Duration MOST_CPU_AT_REST = INTERVAL.dividedBy(10);

  private final Supplier<Duration> cpu;
  private final LongSupplier heapBytes;
  private final Runnable collect;
  private Duration cpuBefore = Duration.ZERO;
  private long shrunkBytes;

  HeapShrinker(Supplier<Duration> cpu, LongSupplier heapBytes, Runnable collect) {
    this.cpu = cpu;
    this.heapBytes = heapBytes;
    this.collect = collect;
  }

  static HeapShrinker ofThisProcess() {
    return new HeapShrinker(
        () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO),
        Runtime.getRuntime()::totalMemory,
        System::gc);
  }

  /** Collects if the last interval was quiet and the heap has grown by more than a fifth. */
  @Override
  public void run() {
    var now = cpu.get();
    boolean atRest = now.minus(cpuBefore).compareTo(MOST_CPU_AT_REST) < 0;
    cpuBefore = now;
    if (atRest && heapBytes.getAsLong() > shrunkBytes + shrunkBytes / 5) {
      collect.run();
      shrunkBytes = heapBytes.getAsLong();
    }
    shrunkBytes = Math.min(shrunkBytes, heapBytes.getAsLong());
  }
}
