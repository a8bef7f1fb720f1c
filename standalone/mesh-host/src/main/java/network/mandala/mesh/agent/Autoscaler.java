package network.mandala.mesh.agent;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.mesh.message.Desired;

/**
 * Chooses an app's instances in the whole mesh, as a spore's HorizontalPodAutoscaler does in a
 * cluster. Machines agree without a leader, because each follows the highest count that any of them
 * wants. Not thread-safe.
 */
final class Autoscaler {
  private static final int TARGET_PERCENT = 80;
  private static final int TOLERANCE_PERCENT = TARGET_PERCENT / 10;
  private static final int SMALLEST_STEP_LIMIT = 4;

  private final Duration cooldown;

  /** When each count above the minimum was last needed. */
  private final Map<Integer, Long> neededAtNanos = new HashMap<>();

  private long decidedAtNanos;

  Autoscaler(Duration cooldown, long nowNanos) {
    this.cooldown = cooldown;
    this.decidedAtNanos = nowNanos;
  }

  /** How often CPU is read and the count is chosen. */
  static Duration interval(Duration cooldown) {
    return Duration.ofMillis(Math.clamp(cooldown.toMillis(), 1_000, 15_000));
  }

  /** The highest count that was needed during the cooldown; 0 if the minimum was enough. */
  int wanted() {
    return neededAtNanos.keySet().stream().mapToInt(it -> it).max().orElse(0);
  }

  /** Returns how many instances run from now on. */
  int update(Desired.App app, Load own, List<Load> others, long nowNanos) {
    if (nowNanos - decidedAtNanos >= interval(cooldown).toNanos()) {
      decidedAtNanos = nowNanos;
      long needed =
          needed(
              count(app, others),
              own.measured() + others.stream().mapToLong(Load::measured).sum(),
              own.cpuPercent() + others.stream().mapToLong(Load::cpuPercent).sum());
      neededAtNanos.values().removeIf(at -> nowNanos - at >= cooldown.toNanos());
      int allowed = Math.clamp(needed, app.instances(), app.maxInstances());
      if (allowed > app.instances()) {
        neededAtNanos.put(allowed, nowNanos);
      }
    }
    return count(app, others);
  }

  private int count(Desired.App app, List<Load> others) {
    int highest = others.stream().mapToInt(Load::wanted).reduce(wanted(), Math::max);
    return Math.clamp(highest, app.instances(), app.maxInstances());
  }

  /** An instance without a reading is no reason to add instances, and none to remove any. */
  static long needed(long current, long measured, long cpuPercent) {
    if (cpuPercent > current * (TARGET_PERCENT + TOLERANCE_PERCENT)) {
      return Math.min(
          Math.ceilDiv(cpuPercent, TARGET_PERCENT),
          current + Math.max(current, SMALLEST_STEP_LIMIT));
    }
    long assumed = cpuPercent + Math.max(0, current - measured) * TARGET_PERCENT;
    return assumed < current * (TARGET_PERCENT - TOLERANCE_PERCENT)
        ? Math.ceilDiv(assumed, TARGET_PERCENT)
        : current;
  }
}
