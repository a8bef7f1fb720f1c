package network.mandala.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run of Maven that has ended.
 *
 * @param problems what went wrong without a report, such as a compilation or a killed JVM
 */
record MavenRun(String step, Path log, Duration duration, List<String> problems) {
  /**
   * Gives each group the results of its classes, and a share of the time by that of its tests. All
   * else counts for every group of the batch.
   *
   * @param reports reads the results of the classes whose names it is asked for
   */
  List<StepResult> results(
      List<String> batch,
      Map<String, List<TestClass>> tests,
      Function<Predicate<String>, TestReport> reports) {
    var byGroup = new TreeMap<String, TestReport>();
    tests.forEach(
        (group, own) -> byGroup.put(group, reports.apply(isOneOf(own.stream())).expecting(own)));
    long total = byGroup.values().stream().mapToLong(MavenRun::weight).sum();
    var results = new ArrayList<StepResult>();
    byGroup.forEach(
        (group, report) -> {
          var share = duration.multipliedBy(weight(report)).dividedBy(total);
          results.add(StepResult.ended(List.of(group), step, report, share, log));
        });
    var rest =
        reports
            .apply(isOneOf(tests.values().stream().flatMap(List::stream)).negate())
            .plus(new TestReport(new TestCount(0, problems.size(), 0), problems));
    if (tests.isEmpty() || rest.count().total() > 0) {
      results.add(
          StepResult.ended(batch, step, rest, tests.isEmpty() ? duration : Duration.ZERO, log));
    }
    return results;
  }

  private static Predicate<String> isOneOf(Stream<TestClass> classes) {
    return classes.map(TestClass::name).collect(Collectors.toSet())::contains;
  }

  private static long weight(TestReport report) {
    double seconds = report.classes().values().stream().mapToDouble(Double::doubleValue).sum();
    return Math.max(1, Math.round(seconds));
  }
}
