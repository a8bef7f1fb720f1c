package network.mandala.ledger.apikey;

import network.mandala.accounting.money.Satoshis;

/** A call could exceed the key's monthly or daily budget. Nothing was reserved. */
public final class BudgetSpent extends RuntimeException {
  /**
   * @param period a month or a day, as 2026-12-24
   */
  public BudgetSpent(Satoshis budget, String period) {
    super(
        "the budget of this key, %s for %s, is insufficient for the call"
            .formatted(text(budget), period),
        null,
        false,
        false);
  }

  private static String text(Satoshis budget) {
    return budget.value() + " satoshis";
  }
}
