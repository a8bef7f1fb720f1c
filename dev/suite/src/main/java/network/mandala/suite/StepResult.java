package network.mandala.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How one step of a test run ended.
 *
 * @param groups the groups that fail if it does
 * @param problem why it failed, for a person; empty when it did not
 * @param report the tests that it ran
 * @param log where its output is; null when it has none
 */
record StepResult(
    String name,
    List<String> groups,
    String problem,
    TestReport report,
    Duration duration,
    Path log) {
  private static final String NOT_RUN = "not run";

  static StepResult ended(
      List<String> groups, String step, TestReport report, Duration duration, Path log) {
    return new StepResult(name(groups, step), groups, "", report, duration, log);
  }

  static StepResult failed(
      List<String> groups, String step, String problem, Duration duration, Path log) {
    return new StepResult(name(groups, step), groups, problem, TestReport.EMPTY, duration, log);
  }

  static StepResult notRun(List<String> groups, String why) {
    return failed(groups, NOT_RUN, why, Duration.ZERO, null);
  }

  boolean hasRun() {
    return !name.equals(name(groups, NOT_RUN));
  }

  private static String name(List<String> groups, String step) {
    return String.join(",", groups) + ": " + step;
  }

  boolean ok() {
    return problem.isEmpty() && report.count().failed() == 0;
  }
}
