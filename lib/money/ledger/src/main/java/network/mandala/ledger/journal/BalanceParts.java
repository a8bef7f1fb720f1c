package network.mandala.ledger.journal;

import network.mandala.ledger.account.Amounts;

/**
 * What a project can spend, by where it came from, in satoshis. Every exit decides by it.
 *
 * @param paid may leave the project
 * @param granted what is left of welcome credit, vouchers, adjustments and earnings
 * @param unconfirmed credited for payments that may still be reversed
 */
record BalanceParts(long paid, long granted, long unconfirmed) {
  /**
   * @param funds without what is held; negative for a debt
   * @param granted the running granted balance
   * @param reversible credited for payments in no block yet, and for deposits that are not final
   */
  static BalanceParts of(long funds, long granted, long reversible) {
    long balance = Math.max(0, funds);
    long unconfirmed = Math.min(balance, reversible);
    long paid = Math.max(0, balance - granted - unconfirmed);
    return new BalanceParts(paid, balance - unconfirmed - paid, unconfirmed);
  }

  /** The lines by which these satoshis leave: paid money first, and then granted credit. */
  Amounts leaving(long satoshis) {
    long ofPaid = Math.min(satoshis, paid);
    return new Amounts(-satoshis, 0, 0, 0, ofPaid, satoshis - ofPaid);
  }

  /**
   * The satoshis of the portion, if there are as many.
   *
   * @param staying what the project has yet to spend of its first deposit
   */
  long take(Portion portion, long staying, String project) {
    long ofSource = portion.source() == Portion.Source.PAID ? paid : paid + granted;
    long most = Math.clamp(paid + granted + unconfirmed - staying, 0, ofSource);
    long satoshis = portion.satoshis() == null ? most : portion.satoshis();
    if (satoshis >= 1 && satoshis <= most) {
      return satoshis;
    }
    var message = new StringBuilder("project %s has %d sat to move".formatted(project, most));
    if (satoshis > 0) {
      message.append(", not ").append(satoshis);
    }
    if (most < ofSource) {
      message.append(
          "; %d sat are left of the first deposit, which only the provider can move"
              .formatted(staying));
    }
    if (ofSource < paid + granted) {
      message.append(
          "; %d sat are credit that the provider granted, which only the provider can move, with --include-granted"
              .formatted(granted));
    }
    if (unconfirmed > 0) {
      message.append(
          "; %d sat can move once their payment is final, in about an hour".formatted(unconfirmed));
    }
    throw new MoveRefused(message.toString());
  }
}
