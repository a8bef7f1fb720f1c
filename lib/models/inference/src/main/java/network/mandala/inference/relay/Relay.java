package network.mandala.inference.relay;

import java.util.Set;
import java.util.TreeSet;

/**
 * An entry of a relay list.
 *
 * @param url normalized
 * @param latencyMs 0 if unknown
 * @param lastSeenMs in epoch milliseconds; 0 if unknown
 */
public record Relay(
    String url,
    boolean read,
    boolean write,
    double score,
    double priority,
    Set<String> tags,
    double latencyMs,
    double lastSeenMs) {
  private static final double DEFAULTS = 5;
  private static final double MAX = 10;
  private static final double MILLIS_FOR_ONE = 200;

  /**
   * @param told the list's score, or null
   * @param trust the provider's adjustment
   */
  static Relay of(
      String url,
      boolean read,
      boolean write,
      Double told,
      double trust,
      Set<String> tags,
      double latencyMs,
      double lastSeenMs) {
    double score =
        Math.max(
            0, Math.max(1, told == null ? DEFAULTS : told) + trust - latencyMs / MILLIS_FOR_ONE);
    double priority = Math.round(Math.clamp(score, 0, MAX) / 2 * 10) / 10.0;
    return new Relay(url, read, write, score, priority, tags, latencyMs, lastSeenMs);
  }

  /** The later entry wins, except for values that only grow. */
  Relay merge(Relay later) {
    var all = new TreeSet<>(tags);
    all.addAll(later.tags);
    return new Relay(
        url,
        later.read,
        later.write,
        Math.max(score, later.score),
        Math.max(priority, later.priority),
        all,
        later.latencyMs,
        Math.max(lastSeenMs, later.lastSeenMs));
  }
}
