package network.mandala.peer.load;

/** The older node's marks for freeing memory. */
public enum MemoryCleanup {
  IDLE,
  RUNNING;

  private static final int START_PERCENT = 80;
  private static final int TARGET_PERCENT = 70;
  private static final int STOP_PERCENT = 60;

  /** It starts above 80% in use, and stops below 60%. */
  public MemoryCleanup next(LoadReading load) {
    if (load.memoryPercent() > START_PERCENT) {
      return RUNNING;
    }
    return load.memoryPercent() < STOP_PERCENT ? IDLE : this;
  }

  /** While it runs, what is in use above 70%. */
  public long bytesToFree(LoadReading load) {
    return this == IDLE
        ? 0
        : Math.max(0, load.usedBytes() - load.totalBytes() / 100 * TARGET_PERCENT);
  }
}
