package network.mandala.ledger.apikey;

import java.util.List;
import java.util.regex.Pattern;
import network.mandala.accounting.money.Satoshis;

/**
 * A key's rate limit and budgets, and what it pays for.
 *
 * @param perMinute calls in each minute; 0: any number
 * @param budget for each month (UTC); zero: all that the project has
 * @param dailyBudget for each day (UTC); zero: all that the budget of the month leaves
 * @param maxPrice the most that it pays for a call of an agent. Such a key calls no models. Zero:
 *     it calls models, and pays no agent
 * @param agents the only ones that it pays, as {@code PROJECT/NAME}; empty: any
 */
public record KeyLimits(
    int perMinute, Satoshis budget, Satoshis dailyBudget, Satoshis maxPrice, List<String> agents) {
  public static final int MAX_AGENTS = 50;
  private static final Pattern AGENT = Pattern.compile("[a-z0-9-]{1,63}/[a-z0-9-]{1,63}");
  public static final KeyLimits NONE = new KeyLimits(0, Satoshis.ZERO);

  /**
   * @throws IllegalArgumentException with a message for the tenant
   */
  public KeyLimits {
    if (perMinute < 0 || budget.isNegative() || dailyBudget.isNegative() || maxPrice.isNegative()) {
      throw new IllegalArgumentException("a limit must not be negative");
    }
    agents = agents.stream().distinct().toList();
    if (!agents.isEmpty() && maxPrice.equals(Satoshis.ZERO)) {
      throw new IllegalArgumentException("a key that names agents needs a maximum price");
    }
    if (agents.size() > MAX_AGENTS || !agents.stream().allMatch(AGENT.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "a key names at most %d agents, each as PROJECT/NAME in lowercase".formatted(MAX_AGENTS));
    }
  }

  /** Of a key for models. */
  public KeyLimits(int perMinute, Satoshis budget, Satoshis dailyBudget) {
    this(perMinute, budget, dailyBudget, Satoshis.ZERO, List.of());
  }

  /** With a budget for the month alone. */
  public KeyLimits(int perMinute, Satoshis budget) {
    this(perMinute, budget, Satoshis.ZERO);
  }

  /** Whether the key pays calls of agents, instead of models. */
  public boolean paysCalls() {
    return !maxPrice.equals(Satoshis.ZERO);
  }

  /** Whether {@link #agents} allows this one. */
  public boolean allowsAgent(String project, String agent) {
    return agents.isEmpty() || agents.contains(project + "/" + agent);
  }

  public boolean haveBudget() {
    return !budget.equals(Satoshis.ZERO) || !dailyBudget.equals(Satoshis.ZERO);
  }
}
