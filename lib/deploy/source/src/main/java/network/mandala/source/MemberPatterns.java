package network.mandala.source;

import java.util.List;
import network.mandala.plan.PlanRefused;
import network.mandala.text.Glob;
import network.mandala.text.StepBudget;

/** The globs with which a workspace names the folders of its members. Not thread-safe. */
public final class MemberPatterns {
  private static final long MOST_STEPS = 200_000_000;

  private final List<Glob> patterns;
  private final StepBudget budget = new StepBudget(MOST_STEPS, MemberPatterns::tooMuchWork);

  public MemberPatterns(List<Glob> patterns) {
    this.patterns = List.copyOf(patterns);
  }

  /**
   * Whether one of the patterns matches.
   *
   * @throws PlanRefused when all calls together need too much work
   */
  public boolean matches(String folder) {
    return patterns.stream().anyMatch(pattern -> pattern.matches(folder, budget));
  }

  private static PlanRefused tooMuchWork() {
    return PlanRefused.invalid(
        "The workspace has too many patterns for so many packages. Name its members with fewer patterns.");
  }
}
