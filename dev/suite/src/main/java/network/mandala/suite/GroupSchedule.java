package network.mandala.suite;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.suite.GroupResult.Verdict;
import network.mandala.terminal.Console;

/**
 * Runs groups in batches while their time fits, and says how each ended and which were left.
 *
 * @param recorder gets the results of a batch's groups as soon as it has ended
 */
record GroupSchedule(
    Console console,
    InstantSource clock,
    List<String> maySkip,
    Consumer<List<GroupResult>> recorder) {

  /**
   * Sorts groups into stages: those that failed last time, then the others. In both, those that
   * delete the cluster come last, so that it is installed once.
   */
  static List<List<TestGroup>> stages(List<TestGroup> groups, Map<String, GroupResult> latest) {
    Function<TestGroup, Integer> stage =
        group -> {
          var last = latest.get(group.name());
          return (last != null && last.verdict() == Verdict.FAILED ? 0 : 2)
              + (group.cluster() == TestGroup.ClusterUse.REPLACED ? 1 : 0);
        };
    return List.copyOf(
        groups.stream()
            .distinct()
            .collect(Collectors.groupingBy(stage, TreeMap::new, Collectors.toList()))
            .values());
  }

  /** A failed group does not stop the later ones. No batch has groups of two stages. */
  Summary run(
      List<List<TestGroup>> stages, Duration budget, Function<Batch, List<StepResult>> runner) {
    var end = clock.instant().plus(budget);
    var results = new ArrayList<StepResult>();
    var left = new ArrayList<String>();
    var time = budget;
    for (var stage : stages) {
      var waiting = new ArrayList<>(stage);
      for (var next = Batch.next(waiting, time);
          next.isPresent();
          next = Batch.next(waiting, time)) {
        results.addAll(runBatch(next.get(), runner));
        waiting.removeAll(next.get().groups());
        time = clock.instant().until(end);
      }
      waiting.forEach(group -> left.add(group.name()));
    }
    if (!left.isEmpty()) {
      console.progress("no time was left for: ./mandala test --group " + String.join(",", left));
    }
    return Summary.of(results);
  }

  private List<StepResult> runBatch(Batch batch, Function<Batch, List<StepResult>> runner) {
    console.progress("starting " + String.join(", ", batch.names()));
    var begun = clock.instant();
    var steps = runner.apply(batch);
    var time = begun.until(clock.instant());
    Summary.of(steps).report().failures().forEach(failure -> console.progress("FAILED " + failure));
    var results =
        batch.names().stream().map(group -> GroupResult.of(group, steps, time, maySkip)).toList();
    recorder.accept(results);
    for (var result : results) {
      console.progress(
          "group %s: %s in %d s".formatted(result.group(), result.verdict(), result.seconds()));
    }
    return steps;
  }
}
