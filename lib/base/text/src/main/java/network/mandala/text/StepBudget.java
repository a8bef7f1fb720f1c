package network.mandala.text;

import java.util.function.Supplier;

/** Bounds the work of many matches of a {@link Glob} together. Not thread-safe. */
public final class StepBudget {
  private final Supplier<RuntimeException> refusal;
  private long stepsLeft;

  /** A match that exceeds the steps throws what {@code refusal} supplies. */
  public StepBudget(long steps, Supplier<RuntimeException> refusal) {
    this.stepsLeft = steps;
    this.refusal = refusal;
  }

  void spend(long steps) {
    stepsLeft -= steps;
    if (stepsLeft < 0) {
      throw refusal.get();
    }
  }
}
