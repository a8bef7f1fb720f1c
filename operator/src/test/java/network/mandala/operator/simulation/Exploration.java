package network.mandala.operator.simulation;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import network.mandala.operator.simulation.Invariants.Rule;
import network.mandala.operator.simulation.Invariants.Violation;

/** Runs sequences, and shortens one that fails. */
final class Exploration {
  private final Servers servers;
  private final Set<Rule> checked;
  private final Coverage coverage;

  /** Of the last sequence. */
  private final List<String> refused = new ArrayList<>();

  private record Failure(Sequence taken, boolean isInEnding, Violation violation) {}

  Exploration(Servers servers, Set<Rule> checked, Coverage coverage) {
    this.servers = servers;
    this.checked = checked;
    this.coverage = coverage;
  }

  /** Takes seeds until none is left or a sequence fails. Then it leaves none for other threads. */
  Optional<String> firstFailure(Queue<Long> seeds) {
    for (var seed = seeds.poll(); seed != null; seed = seeds.poll()) {
      var repeat =
          "Repeat it with: SEED=%d STEPS=1 ./mandala test --group simulation".formatted(seed);
      try {
        var failure = run(Sequence.draw(seed));
        if (failure.isPresent()) {
          seeds.clear();
          return Optional.of(describe(shrink(failure.get())) + repeat);
        }
      } catch (RuntimeException e) {
        seeds.clear();
        throw new AssertionError("A step failed. " + repeat, e);
      }
    }
    return Optional.empty();
  }

  /** The report, if this sequence fails or one of its steps is refused. */
  Optional<String> failureOf(Sequence sequence) {
    return run(sequence).map(Exploration::describe).or(() -> refused.stream().findFirst());
  }

  private Optional<Failure> run(Sequence sequence) {
    var taken = new ArrayList<Step>();
    var recent = new ArrayList<Step.Action>();
    boolean isInEnding = false;
    refused.clear();
    try (var simulation = new Simulation(servers, sequence.engine(), checked)) {
      for (var step : sequence.steps()) {
        taken.add(step);
        var refusal = simulation.take(step);
        refusal.ifPresent(why -> refused.add(step + " is refused: " + why));
        boolean happened = refusal.isEmpty();
        coverage.record(recent, step.action(), happened);
        if (step.rounds() == Step.UNTIL_SETTLED) {
          recent.clear();
        }
        if (happened) {
          recent.add(step.action());
        }
      }
      isInEnding = true;
      simulation.finish(sequence);
      return Optional.empty();
    } catch (Violation violation) {
      return Optional.of(new Failure(sequence.withSteps(taken), isInEnding, violation));
    }
  }

  private Failure shrink(Failure found) {
    var rule = found.violation().rule;
    var shortest =
        found
            .taken()
            .shrink(
                sequence ->
                    run(sequence).filter(failure -> failure.violation().rule == rule).isPresent());
    return run(shortest).orElse(found);
  }

  private static String describe(Failure failure) {
    var violation = failure.violation();
    var trace = new StringWriter();
    Optional.ofNullable(violation.getCause())
        .ifPresent(cause -> cause.printStackTrace(new PrintWriter(trace)));
    var steps = new ArrayList<>(failure.taken().steps());
    if (failure.isInEnding()) {
      steps.addAll(failure.taken().ending());
    }
    return "This does not hold: %s%n%s%n%s%n%s"
        .formatted(
            violation.rule.sentence,
            failure.taken().withSteps(steps).commands(),
            violation.getMessage(),
            trace);
  }
}
