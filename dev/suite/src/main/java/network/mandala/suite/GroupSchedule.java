package network.mandala.suite;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import network.mandala.cli.console.Console;

/** Runs groups in order while their time fits, and says how each ended and which were left. */
record GroupSchedule(Console console, InstantSource clock) {
  static final Duration UNLIMITED = ChronoUnit.FOREVER.getDuration();

  /** A failed group does not stop the later ones. */
  Summary run(
      List<TestGroup> groups, Duration budget, Function<TestGroup, List<StepResult>> runner) {
    var start = clock.instant();
    var results = new ArrayList<StepResult>();
    var left = new ArrayList<String>();
    for (var group : groups) {
      var begun = clock.instant();
      if (start.until(begun).plusMinutes(group.minutes()).compareTo(budget) > 0) {
        left.add(group.name());
        continue;
      }
      console.progress("group %s begins".formatted(group.name()));
      var summary = Summary.of(runner.apply(group));
      summary.report().failures().forEach(failure -> console.progress("FAILED " + failure));
      console.progress(
          "group %s %s after %d s: %s"
              .formatted(
                  group.name(),
                  summary.ok() ? "passed" : "FAILED",
                  begun.until(clock.instant()).toSeconds(),
                  summary.report().count()));
      results.addAll(summary.steps());
    }
    if (!left.isEmpty()) {
      console.progress("no time was left for: ./mandala test --group " + String.join(",", left));
    }
    return Summary.of(results);
  }
}
