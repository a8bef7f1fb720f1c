package network.mandala.ledger.journal;

import network.mandala.ledger.account.Amounts;

/**
 * A balance by where it came from, in satoshis. Charges count against paid money first, so no order
 * of grants, payments and usage turns a grant into money.
 *
 * @param paid may leave the project
 * @param granted welcome credit, vouchers, adjustments and earnings
 * @param unconfirmed credited for payments that may still be reversed
 */
record BalanceParts(long paid, long granted, long unconfirmed) {
  /**
   * @param vouchers are booked like payments, but no wallet has received them
   * @param reversible credited for payments in no block yet, and for deposits that are not final
   */
  static BalanceParts of(Amounts account, long vouchers, long reversible) {
    return of(account, vouchers, reversible, 0);
  }

  /**
   * @param earned by the project's agents. It is among the adjustments, and must not make up for
   *     what the provider took
   */
  static BalanceParts of(Amounts account, long vouchers, long reversible, long earned) {
    long balance = Math.max(0, account.tenantFunds());
    long unconfirmed = Math.min(balance, reversible);
    long withoutGrants = balance - Math.max(earned, vouchers - account.adjustments());
    long received = -account.nodeWallet() - vouchers;
    long paid = Math.max(0, Math.min(withoutGrants, received) - reversible);
    return new BalanceParts(paid, balance - unconfirmed - paid, unconfirmed);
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
