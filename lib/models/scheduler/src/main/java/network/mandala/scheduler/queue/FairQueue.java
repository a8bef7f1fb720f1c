package network.mandala.scheduler.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.mandala.scheduler.job.QueuedJob;

/**
 * Orders queued jobs. Not thread-safe.
 *
 * <p>Projects share each Runner by weight ({@link FairShare}), independently of other Runners.
 * Within a project the lowest rank goes first, and ties go by arrival. Jobs that a Runner cannot
 * serve are skipped and keep their position.
 */
final class FairQueue {

  private record Entry(QueuedJob job, long number) {}

  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong((Entry entry) -> entry.job().rank())
          .thenComparingLong(Entry::number);

  private final Map<String, Entry> all = new HashMap<>();

  /** By model, then by project. */
  private final Map<String, Map<String, TreeSet<Entry>>> lines = new HashMap<>();

  private final Map<String, FairShare> shares = new HashMap<>();
  private long arrived;

  /** Adds or updates a job. An update keeps its arrival order. */
  void put(QueuedJob job) {
    var before = remove(job.uid());
    var entry = new Entry(job, before.map(Entry::number).orElseGet(() -> arrived++));
    all.put(job.uid(), entry);
    lines
        .computeIfAbsent(job.requirements().model(), model -> new HashMap<>())
        .computeIfAbsent(job.project(), project -> new TreeSet<>(ORDER))
        .add(entry);
  }

  Optional<QueuedJob> find(String uid) {
    return Optional.ofNullable(all.get(uid)).map(Entry::job);
  }

  Optional<QueuedJob> take(String uid) {
    return remove(uid).map(Entry::job);
  }

  private Optional<Entry> remove(String uid) {
    var entry = all.remove(uid);
    if (entry == null) {
      return Optional.empty();
    }
    var model = entry.job().requirements().model();
    var projects = lines.get(model);
    var line = projects.get(entry.job().project());
    line.remove(entry);
    if (line.isEmpty()) {
      projects.remove(entry.job().project());
    }
    if (projects.isEmpty()) {
      lines.remove(model);
    }
    return Optional.of(entry);
  }

  /** Removes and returns the next job that the Runner serves. */
  Optional<QueuedJob> next(String runner, String model, Predicate<QueuedJob> serves) {
    var first = new ArrayList<FairShare.Claim>();
    for (var line : lines.getOrDefault(model, Map.of()).values()) {
      for (var entry : line) {
        if (serves.test(entry.job())) {
          first.add(new FairShare.Claim(entry.job(), entry.number()));
          break;
        }
      }
    }
    if (first.isEmpty()) {
      return Optional.empty();
    }
    var chosen = shares.computeIfAbsent(runner, name -> new FairShare()).grant(first);
    return take(chosen.uid());
  }

  boolean hasNext(String model, Predicate<QueuedJob> serves) {
    return lines.getOrDefault(model, Map.of()).values().stream()
        .flatMap(TreeSet::stream)
        .anyMatch(entry -> serves.test(entry.job()));
  }

  void retainRunners(Set<String> runners) {
    shares.keySet().retainAll(runners);
  }

  /** Estimates how many jobs for the same model go first, assuming no new arrivals. */
  int ahead(String uid) {
    var entry = all.get(uid);
    if (entry == null) {
      return 0;
    }
    var projects = lines.get(entry.job().requirements().model());
    long own = projects.get(entry.job().project()).headSet(entry).size();
    long ahead = own;
    for (var other : projects.entrySet()) {
      if (!other.getKey().equals(entry.job().project())) {
        long turns = (own + 1) * other.getValue().first().job().weight() / entry.job().weight();
        ahead += Math.min(other.getValue().size(), turns);
      }
    }
    return (int) Math.min(ahead, Integer.MAX_VALUE);
  }

  int size() {
    return all.size();
  }
}
