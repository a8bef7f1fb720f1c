package network.mandala.suite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Groups that share one installation and one run of Maven, so that their classes overlap. */
record Batch(List<TestGroup> groups) {
  /**
   * What CI has left for a shard after the core. A run that is stopped loses the results of its
   * batch, so a batch of several groups is no longer than that.
   */
  static final int MOST_MINUTES = 35;

  Batch {
    groups = List.copyOf(groups);
  }

  /** Takes the first group that fits into the time, and the later ones that can join it. */
  static Optional<Batch> next(List<TestGroup> waiting, Duration time) {
    var taken = new ArrayList<TestGroup>();
    int minutes = 0;
    for (var group : waiting) {
      int sum = minutes + group.minutes();
      boolean joins = taken.isEmpty() || (sum <= MOST_MINUTES && canShare(taken.getFirst(), group));
      if (joins && sum <= time.toMinutes()) {
        taken.add(group);
        minutes = sum;
      }
    }
    return taken.isEmpty() ? Optional.empty() : Optional.of(new Batch(taken));
  }

  private static boolean canShare(TestGroup one, TestGroup other) {
    return one.hasOnlyClasses() && other.hasOnlyClasses() && one.cluster() == other.cluster();
  }

  /**
   * All groups of a batch use the cluster as this one does, and only this one can have a script.
   */
  TestGroup first() {
    return groups.getFirst();
  }

  List<String> names() {
    return groups.stream().map(TestGroup::name).toList();
  }

  List<String> all(Function<TestGroup, List<String>> field) {
    return groups.stream().map(field).flatMap(List::stream).distinct().toList();
  }
}
