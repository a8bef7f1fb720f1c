package network.mandala.cli.peer.job;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.p2p.PeerId;

/** The last 1000 jobs, in memory. An unfinished job is never evicted. Not thread-safe. */
final class JobStore {
  static final int MAX_JOBS = 1000;

  private final Map<String, LocalJob> all = new LinkedHashMap<>();
  private final Map<String, LocalJob> unfinished = new LinkedHashMap<>();

  void add(LocalJob job) {
    if (all.size() >= MAX_JOBS) {
      all.keySet().stream()
          .filter(uid -> !unfinished.containsKey(uid))
          .findFirst()
          .ifPresent(all::remove);
    }
    all.put(job.uid, job);
    unfinished.put(job.uid, job);
  }

  void markFinished(LocalJob job) {
    unfinished.remove(job.uid);
  }

  Optional<LocalJob> find(String uid) {
    return Optional.ofNullable(all.get(uid));
  }

  /** Oldest first. */
  Collection<LocalJob> all() {
    return all.values();
  }

  /** A copy, oldest first. */
  List<LocalJob> unfinished() {
    return List.copyOf(unfinished.values());
  }

  int unfinishedCount() {
    return unfinished.size();
  }

  int unfinishedCount(PeerId payer) {
    return (int)
        unfinished.values().stream().filter(job -> job.request.key().payer().equals(payer)).count();
  }
}
