package network.mandala.bridge.accessmodel;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs the sequences of consecutive seeds until one fails. */
final class Exploration {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Shrinking fails many times, and waits each time. */
  private static final Duration TIMEOUT_WHILE_SHRINKING = Duration.ofSeconds(1);

  private static final String REPEAT =
      "Repeat it with: SEED=%d STEPS=1 ./mandala test --only RandomAccessModelIT";

  private Exploration() {}

  /** The report of a failure, with its seed and the shortest sequence. */
  static Optional<String> firstFailure(ModelBridge bridge, long firstSeed, long steps) {
    for (long seed = firstSeed; (seed - firstSeed) * Sequences.LENGTH < steps; seed++) {
      var mismatch = run(bridge, seed);
      if (mismatch.isPresent()) {
        return Optional.of(report(bridge, seed, mismatch.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Replay.Mismatch> run(ModelBridge bridge, long seed) {
    try {
      return Replay.run(bridge, Sequences.draw(seed), TIMEOUT);
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("A step failed. " + REPEAT.formatted(seed), e);
    }
  }

  private static String report(ModelBridge bridge, long seed, Replay.Mismatch found) {
    var shortest =
        Sequences.shrink(
            found.steps(),
            steps -> replay(bridge, steps, found, TIMEOUT_WHILE_SHRINKING).isPresent());
    var shown = replay(bridge, shortest, found, TIMEOUT).orElse(found);
    return """

        This does not hold: %s.
        %s
        %s
        %s
        """
        .formatted(
            shown.rule(),
            shown.steps().stream().map(step -> "  " + step).collect(Collectors.joining("\n")),
            shown.detail(),
            REPEAT.formatted(seed));
  }

  private static Optional<Replay.Mismatch> replay(
      ModelBridge bridge, List<Step> steps, Replay.Mismatch found, Duration timeout) {
    return Replay.run(bridge, steps, timeout).filter(one -> one.rule().equals(found.rule()));
  }
}
