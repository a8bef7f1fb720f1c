package network.mandala.inference;

/**
 * How busy a Runner, or a group of them, is.
 *
 * @param inFlight calls in progress
 * @param capacity calls that can run concurrently
 */
public record RunnerLoad(int inFlight, int capacity) {
  public static final RunnerLoad NONE = new RunnerLoad(0, 0);

  public RunnerLoad plus(RunnerLoad other) {
    return new RunnerLoad(inFlight + other.inFlight, capacity + other.capacity);
  }

  public int freeSlots() {
    return capacity <= 0 ? 0 : Math.clamp((long) capacity - inFlight, 0, capacity);
  }

  /** From 0 when idle; 1 or more when full. */
  public double utilization() {
    return capacity <= 0 ? 1 : (double) inFlight / capacity;
  }
}
