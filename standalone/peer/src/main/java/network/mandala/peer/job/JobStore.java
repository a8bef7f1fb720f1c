package network.mandala.peer.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.p2p.PeerId;
import network.mandala.peer.load.LoadReading;
import network.mandala.peer.load.MemoryCleanup;

/** The last 1000 jobs, in memory. An unfinished job is never evicted. Not thread-safe. */
final class JobStore {
  static final int MAX_JOBS = 1000;

  /** Time for the payer to fetch the result. An offer is not passed on for longer either. */
  private static final Duration MIN_RETENTION = Duration.ofMinutes(15);

  private final Map<String, LocalJob> all = new LinkedHashMap<>();
  private final Map<String, LocalJob> unfinished = new LinkedHashMap<>();

  private MemoryCleanup cleanup = MemoryCleanup.IDLE;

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

  /** While memory is short, forgets old jobs with their outputs, the oldest first. */
  void cleanUp(LoadReading load, Instant now, JobStatistics statistics) {
    var before = cleanup;
    cleanup = before.next(load);
    if (before == MemoryCleanup.IDLE && cleanup == MemoryCleanup.RUNNING) {
      statistics.add(JobStatistics.Counter.MEMORY_CLEANUPS, 1);
    }
    long bytes = cleanup.bytesToFree(load);
    var jobs = all.values().iterator();
    for (long freed = 0; freed < bytes && jobs.hasNext(); ) {
      var job = jobs.next();
      if (job.isSettledBefore(now.minus(MIN_RETENTION))) {
        freed += job.output.text().length();
        jobs.remove();
      }
    }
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
