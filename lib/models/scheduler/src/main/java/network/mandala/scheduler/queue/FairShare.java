package network.mandala.scheduler.queue;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import network.mandala.scheduler.job.QueuedJob;

/**
 * Shares one Runner between projects by weighted fair queueing (WF2Q). In virtual time, a project
 * is due one job per {@code WHOLE / weight}. The eligible project that is due first wins, so none
 * is ever a whole job ahead or behind.
 */
final class FairShare {

  /** Divisible by all weights up to 8, and large enough for many projects. */
  private static final long WHOLE = 840L << 20;

  /**
   * @param number the arrival order
   */
  record Claim(QueuedJob job, long number) {}

  /** The virtual time at which each project is eligible again. */
  private final Map<String, Long> from = new HashMap<>();

  private long now;

  /**
   * @param claims the first job of each waiting project
   */
  QueuedJob grant(List<Claim> claims) {
    forgetAllBut(claims);
    claims.forEach(claim -> from.putIfAbsent(claim.job().project(), now));
    long slot = WHOLE / claims.stream().mapToLong(claim -> claim.job().weight()).sum();
    long soonest = claims.stream().mapToLong(this::from).min().orElseThrow();
    if (soonest >= now + slot) {
      // The projects that were due have left the queue.
      now = soonest;
    }
    long end = now + slot;
    var chosen =
        claims.stream()
            .filter(claim -> from(claim) < end)
            .min(Comparator.comparingLong(this::due).thenComparingLong(Claim::number))
            .orElseThrow();
    from.put(chosen.job().project(), due(chosen));
    now = end;
    return chosen.job();
  }

  private long from(Claim claim) {
    return from.get(claim.job().project());
  }

  private long due(Claim claim) {
    return from(claim) + WHOLE / claim.job().weight();
  }

  /** Idle projects earn no credit, but keep any debt. */
  private void forgetAllBut(List<Claim> claims) {
    var waiting = new HashSet<String>();
    claims.forEach(claim -> waiting.add(claim.job().project()));
    from.entrySet().removeIf(entry -> !waiting.contains(entry.getKey()) && entry.getValue() <= now);
  }
}
