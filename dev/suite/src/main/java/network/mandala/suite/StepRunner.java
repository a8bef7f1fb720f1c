package network.mandala.suite;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/**
 * Runs and times the steps of some groups. A step returns how it ended, and does not throw for a
 * test that failed.
 */
record StepRunner(
    Console console,
    ProgramRunner programs,
    List<String> groups,
    UnaryOperator<TestReport> skipRule) {

  private static final long TICK_SECONDS = 30;

  /** Runs a step that has no tests. Its scripts may be silent, so it shows its time. */
  StepResult run(String name, Runnable step) {
    var seconds = new AtomicLong();
    try (var timer = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
      var _ =
          timer.scheduleAtFixedRate(
              () ->
                  console.progress(
                      "  ... %s: %d s".formatted(name, seconds.addAndGet(TICK_SECONDS))),
              TICK_SECONDS,
              TICK_SECONDS,
              TimeUnit.SECONDS);
      return test(
          name,
          null,
          () -> {
            step.run();
            return TestReport.EMPTY;
          });
    }
  }

  StepResult test(String name, Path log, Supplier<TestReport> step) {
    var start = Instant.now();
    try {
      var report = step.get();
      return judgingSkips(StepResult.ended(groups, name, report, start.until(Instant.now()), log));
    } catch (Failure failure) {
      console.progress(name + " FAILED: " + failure.getMessage());
      return StepResult.failed(groups, name, failure.getMessage(), start.until(Instant.now()), log);
    }
  }

  StepResult judgingSkips(StepResult step) {
    var report = skipRule.apply(step.report());
    return new StepResult(
        step.name(), step.groups(), step.problem(), report, step.duration(), step.log());
  }

  /** Runs a program, and shows what {@code progress} makes of each line of its log. */
  int exitCode(Program program, Function<String, Optional<String>> progress) {
    try (var _ =
        LogFollower.start(
            programs.logFile(program),
            line -> progress.apply(line).ifPresent(text -> console.progress("  " + text)))) {
      return programs.exitCode(program);
    }
  }
}
