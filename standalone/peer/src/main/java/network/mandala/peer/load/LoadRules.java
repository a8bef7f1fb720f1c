package network.mandala.peer.load;

import java.time.Duration;

/** The load rules of the older node. The first one that matches decides. */
public enum LoadRules {
  /** Refuses jobs when memory is nearly full. */
  SHEDDING,

  /** Lowers their priority instead. */
  DEFERRING;

  private static final long MIN_AVAILABLE_BYTES = 512L << 20;
  private static final int FULL_MEMORY_PERCENT = 85;
  private static final int HIGH_MEMORY_PERCENT = 80;
  private static final int FULL_CPU_PERCENT = 95;
  private static final int DEFERRED_PRIORITY = -5;

  /**
   * @param jobBytes the memory that the job is expected to need
   */
  public LoadDecision decide(LoadReading load, long jobBytes) {
    if (load.availableBytes() < MIN_AVAILABLE_BYTES) {
      return new LoadDecision.Reject("less than 512 MiB are available");
    }
    if (load.availableBytes() < jobBytes) {
      return new LoadDecision.Reject("the job needs more than is available");
    }
    if (load.memoryPercent() > FULL_MEMORY_PERCENT) {
      return this == SHEDDING
          ? new LoadDecision.Reject("more than 85% is in use")
          : new LoadDecision.Defer(DEFERRED_PRIORITY);
    }
    if (load.cpuPercent() > FULL_CPU_PERCENT) {
      return new LoadDecision.Throttle(Duration.ofMillis(1000));
    }
    return load.memoryPercent() > HIGH_MEMORY_PERCENT
        ? new LoadDecision.Throttle(Duration.ofMillis(500))
        : new LoadDecision.Accept();
  }
}
