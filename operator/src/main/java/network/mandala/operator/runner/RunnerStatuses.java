package network.mandala.operator.runner;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.crds.runner.Backend;
import network.mandala.crds.runner.Load;
import network.mandala.crds.runner.ModelFacts;
import network.mandala.crds.runner.RunnerReason;
import network.mandala.crds.runner.RunnerStatus;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.Stall;

/** Computes a runner's status from its observed state and plan. Pure. */
final class RunnerStatuses {

  /** Limits status writes: the load changes constantly, and each write reaches every watcher. */
  private static final Duration LOAD_WRITE_INTERVAL = Duration.ofMinutes(1);

  private RunnerStatuses() {}

  /**
   * @param fault a failure from applying the plan, or null
   */
  static RunnerStatus of(Observed observed, RunnerPlan plan, Problem fault, Instant now) {
    var before = observed.status();
    var sleep = RunnerSleep.decide(observed, plan, now).orElse(null);
    boolean pods = plan instanceof RunnerPlan.Run || sleep != null || observed.ready() > 0;
    return new RunnerStatus(
        observed.generation(),
        plan instanceof RunnerPlan.External external
            ? external.endpoint()
            : pods && !(plan instanceof RunnerPlan.Stop) ? observed.url() : null,
        plan instanceof RunnerPlan.External external
            ? model(observed, external.endpoint())
            : pods ? model(observed, plan) : null,
        observed.ready() > 0 ? load(before.load(), observed.loadSamples(), now) : null,
        observed.existing(),
        observed.ready(),
        selector(observed),
        switch (plan) {
          case RunnerPlan.Run run -> RunnerEstimate.of(observed);
          case RunnerPlan.Leave leave -> before.estimate();
          case RunnerPlan.Fetch fetch -> before.estimate();
          case RunnerPlan.FetchAgain again -> before.estimate();
          case RunnerPlan.Stop stop -> null;
          case RunnerPlan.External external -> null;
        },
        Stall.of(RunnerReason.class)
            .merge(
                before.conditions(),
                RunnerConditions.of(observed, plan, sleep, fault, now),
                observed.generation(),
                now),
        sleep);
  }

  /** Keeps the facts of an earlier release until only the desired one serves. */
  private static ModelFacts model(Observed observed, RunnerPlan plan) {
    var loadSamples = observed.loadSamples();
    if (loadSamples.facts() == null) {
      return observed.status().model();
    }
    if (plan instanceof RunnerPlan.Run run) {
      var wanted = RunnerDeployment.releaseOf(run.pods());
      if (observed.servesOnly(wanted) && !loadSamples.release().equals(wanted)) {
        return null;
      }
    }
    return loadSamples.facts();
  }

  /** What an external llama-server has reported lasts while it is not reached. */
  private static ModelFacts model(Observed observed, String endpoint) {
    if (observed.spec().backend() != Backend.LLAMA_CPP) {
      return null;
    }
    if (observed.loadSamples().release().equals(endpoint)) {
      return observed.loadSamples().facts();
    }
    return endpoint.equals(observed.status().url()) ? observed.status().model() : null;
  }

  private static Load load(Load before, LoadSamples loadSamples, Instant now) {
    if (loadSamples.samples().isEmpty()) {
      return before;
    }
    var latest = loadSamples.samples().getLast();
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
            && Instant.parse(before.asOf()).isAfter(now.minus(LOAD_WRITE_INTERVAL));
    return same || recent ? before : load;
  }

  private static String selector(Observed observed) {
    return RunnerDeployment.selector(observed).entrySet().stream()
        .map((Map.Entry<String, String> label) -> label.getKey() + "=" + label.getValue())
        .collect(Collectors.joining(","));
  }
}
