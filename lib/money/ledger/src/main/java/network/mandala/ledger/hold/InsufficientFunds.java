package network.mandala.ledger.hold;

import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.limit.SpendingLimit;

/** The balance or the daily spending limit is too low for a hold. Nothing was reserved. */
public final class InsufficientFunds extends RuntimeException {
  private final Satoshis wanted;
  private final Satoshis missing;
  private final boolean spendingLimit;

  /**
   * @param wanted how much should be reserved
   * @param balance how much there is
   */
  public InsufficientFunds(String projectId, Satoshis wanted, Satoshis balance) {
    super(
        "the project "
            + projectId
            + " has "
            + balance
            + ", and "
            + wanted
            + " must be reserved: top up at least "
            + wanted.minus(balance));
    this.wanted = wanted;
    this.missing = wanted.minus(balance);
    this.spendingLimit = false;
  }

  public InsufficientFunds(Satoshis wanted, SpendingLimit limit) {
    super(
        "the project's daily spending limit of %d satoshis leaves %d, and %d must be reserved: wait until 00:00 UTC, or raise it with 'mandala project limit'"
            .formatted(limit.satoshisPerDay(), limit.leftSatoshis(), wanted.value()));
    this.wanted = wanted;
    this.missing = wanted.minus(Satoshis.of(limit.leftSatoshis()));
    this.spendingLimit = true;
  }

  /** Whether the limit refused it, so that a top-up would not help. The message says what does. */
  public boolean isSpendingLimit() {
    return spendingLimit;
  }

  /** How much should be reserved. */
  public Satoshis wanted() {
    return wanted;
  }

  /** How much more it needs. */
  public Satoshis missing() {
    return missing;
  }
}
