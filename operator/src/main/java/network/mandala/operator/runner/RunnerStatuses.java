package network.mandala.operator.runner;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.crds.runner.Load;
import network.mandala.crds.runner.ModelFacts;
import network.mandala.crds.runner.RunnerStatus;
import network.mandala.operator.kubernetes.Conditions;

/** The status of a runner: a pure function of what is seen and what is to be done. */
final class RunnerStatuses {

  /** The load changes all the time, and each write of it is heard by everybody who watches. */
  private static final Duration LOAD_IS_GOOD_FOR = Duration.ofMinutes(1);

  private RunnerStatuses() {}

  /**
   * @param fault what the cluster refused just now; null when it refused nothing
   */
  static RunnerStatus of(Seen seen, Course course, Finding fault, Instant now) {
    var before = seen.status();
    boolean pods = course instanceof Course.Run || seen.ready() > 0;
    return new RunnerStatus(
        seen.generation(),
        course instanceof Course.Elsewhere elsewhere
            ? elsewhere.endpoint()
            : pods && !(course instanceof Course.Stop) ? seen.url() : null,
        pods ? model(seen, course) : null,
        seen.ready() > 0 ? load(before.load(), seen.heard(), now) : null,
        seen.existing(),
        seen.ready(),
        selector(seen),
        switch (course) {
          case Course.Run run -> RunnerEstimate.of(seen);
          case Course.Leave leave -> before.estimate();
          case Course.Fetch fetch -> before.estimate();
          case Course.FetchAgain again -> before.estimate();
          case Course.Stop stop -> null;
          case Course.Elsewhere elsewhere -> null;
        },
        Conditions.merge(
            before.conditions(), RunnerConditions.of(seen, course, fault), seen.generation(), now));
  }

  /** What an earlier release has told holds until the wanted one answers alone. */
  private static ModelFacts model(Seen seen, Course course) {
    var heard = seen.heard();
    if (heard.facts() == null) {
      return seen.status().model();
    }
    if (course instanceof Course.Run run) {
      var wanted = RunnerDeployment.releaseOf(run.pods());
      if (seen.servesOnly(wanted) && !heard.release().equals(wanted)) {
        return null;
      }
    }
    return heard.facts();
  }

  private static Load load(Load before, Heard heard, Instant now) {
    if (heard.samples().isEmpty()) {
      return before;
    }
    var latest = heard.samples().getLast();
    var load =
        new Load(
            latest.inFlight(),
            latest.queued(),
            latest.capacity(),
            latest.at().truncatedTo(ChronoUnit.SECONDS).toString());
    boolean same =
        before != null
            && load.inFlight().equals(before.inFlight())
            && load.queued().equals(before.queued())
            && load.capacity().equals(before.capacity());
    boolean recent =
        before != null
            && before.asOf() != null
            && Instant.parse(before.asOf()).isAfter(now.minus(LOAD_IS_GOOD_FOR));
    return same || recent ? before : load;
  }

  private static String selector(Seen seen) {
    return RunnerDeployment.selector(seen).entrySet().stream()
        .map((Map.Entry<String, String> label) -> label.getKey() + "=" + label.getValue())
        .collect(Collectors.joining(","));
  }
}
