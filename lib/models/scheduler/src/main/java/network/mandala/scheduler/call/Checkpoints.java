package network.mandala.scheduler.call;

import java.time.Instant;
import java.util.Optional;
import network.mandala.scheduler.job.Outcome;

/** Stores a job's output while it is generated. Used for one call, by one thread. */
public interface Checkpoints {
  /** For batch jobs, whose output is stored only at the end. */
  Checkpoints NONE = new Checkpoints() {};

  /** Whether nothing is stored. Stored output is delivered and charged even if the call fails. */
  default boolean isEmpty() {
    return true;
  }

  /** Called after each token. Returns an outcome to end the call with. */
  default Optional<Outcome> advance(
      Transcript transcript, long inputTokens, Instant startedAt, Instant now) {
    return Optional.empty();
  }

  /** Combines the result of this call with what earlier calls have stored. */
  default Outcome.Delivered finish(Outcome.Delivered outcome) {
    return outcome;
  }
}
