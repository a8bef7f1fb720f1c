package network.mandala.mesh.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The next step for one app on one machine. Two revisions run at most: the active one, which gets
 * the requests and is kept whole, and the wanted one, until it takes over.
 *
 * @param active whose healthy instances get requests
 * @param retire names of instances
 * @param missing how many instances of each revision have to start
 */
record Rollout(Revision active, List<String> retire, Map<Revision, Integer> missing) {
  /**
   * An instance that has not failed.
   *
   * @param healthyFor zero while it starts
   */
  record Seen(String name, Revision revision, boolean isHealthy, Duration healthyFor) {}

  /**
   * @param activeShare limits starts of the active revision during an update. It retires nothing,
   *     because a running instance may hold state.
   */
  static Rollout decide(
      Revision active,
      Share activeShare,
      Revision wanted,
      Share share,
      List<Seen> instances,
      Duration warmup) {
    var next = maySwitch(active, activeShare, wanted, share, instances, warmup) ? wanted : active;
    var retire = new ArrayList<String>();
    var kept = new HashMap<>(Map.of(wanted, 0));
    kept.put(next, 0);
    var bestFirst =
        Comparator.comparing(Seen::isHealthy).thenComparing(Seen::healthyFor).reversed();
    for (var instance : instances.stream().sorted(bestFirst).toList()) {
      var revision = instance.revision();
      boolean standsIn = !share.othersServe() && instance.isHealthy() && revision.equals(next);
      if (kept.containsKey(revision) && (kept.get(revision) < share.instances() || standsIn)) {
        kept.merge(revision, 1, Integer::sum);
      } else {
        retire.add(instance.name());
      }
    }
    var missing = new HashMap<Revision, Integer>();
    kept.forEach(
        (revision, count) -> {
          var own = revision.equals(wanted) ? share : activeShare;
          if (count < own.instances()) {
            missing.put(revision, own.instances() - count);
          }
        });
    return new Rollout(next, retire, missing);
  }

  private static boolean maySwitch(
      Revision active,
      Share activeShare,
      Revision wanted,
      Share share,
      List<Seen> instances,
      Duration warmup) {
    if (share.instances() == 0) {
      return share.othersServe();
    }
    var healthy = instances.stream().filter(Seen::isHealthy).toList();
    var ready = healthy.stream().filter(it -> it.revision().equals(wanted)).toList();
    boolean canWarmUp =
        (activeShare.instances() == 0 && activeShare.othersServe())
            || healthy.stream().anyMatch(it -> it.revision().equals(active));
    return canWarmUp
        ? ready.stream().filter(it -> it.healthyFor().compareTo(warmup) >= 0).count()
            >= share.instances()
        : !ready.isEmpty();
  }
}
