package network.mandala.source;

import java.util.List;
import network.mandala.plan.PlanRefused;
import network.mandala.text.Glob;
import network.mandala.text.StepBudget;

/** Matches the globs with which workspaces name their members' folders. Not thread-safe. */
public final class MemberMatcher {
  private static final long MOST_STEPS = 200_000_000;

  private final StepBudget budget = new StepBudget(MOST_STEPS, MemberMatcher::tooMuchWork);

  /**
   * Whether one of the patterns matches.
   *
   * @throws PlanRefused when all calls together need too much work
   */
  public boolean matches(List<Glob> patterns, String folder) {
    return patterns.stream().anyMatch(pattern -> pattern.matches(folder, budget));
  }

  private static PlanRefused tooMuchWork() {
    return PlanRefused.invalid(
        "The workspace has too many patterns for so many packages. Name its members with fewer patterns.");
  }
}
