package network.mandala.suite;

import java.time.Duration;
import java.util.List;

/**
 * How one run of a group ended.
 *
 * @param seconds in a batch of several groups, this group's share of the time
 */
record GroupResult(String group, Verdict verdict, long seconds) {
  enum Verdict {
    PASSED,
    FAILED,
    /** Nothing failed, but tests were skipped or left out. */
    INCOMPLETE,
    NOT_RUN
  }

  /**
   * A step that several groups share counts for each of them. The batch's time is divided as the
   * times of their steps are.
   */
  static GroupResult of(String group, List<StepResult> batch, Duration time, List<String> maySkip) {
    var own = Summary.of(batch.stream().filter(step -> step.groups().contains(group)).toList());
    double ownMillis =
        own.steps().stream().mapToDouble(step -> millis(step) / step.groups().size()).sum();
    double allMillis = batch.stream().mapToDouble(GroupResult::millis).sum();
    return new GroupResult(
        group, verdict(own, maySkip), Math.round(time.toSeconds() * ownMillis / allMillis));
  }

  private static double millis(StepResult step) {
    return (double) Math.max(1, step.duration().toMillis());
  }

  private static Verdict verdict(Summary summary, List<String> maySkip) {
    if (summary.steps().stream().noneMatch(StepResult::hasRun)) {
      return Verdict.NOT_RUN;
    }
    if (!summary.ok()) {
      return Verdict.FAILED;
    }
    var count = summary.report().failingSkips(maySkip).count();
    return count.failed() == 0 && count.passed() > 0 ? Verdict.PASSED : Verdict.INCOMPLETE;
  }
}
