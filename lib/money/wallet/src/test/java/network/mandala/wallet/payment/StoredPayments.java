package network.mandala.wallet.payment;

import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.wallet.chain.TxId;

/** Lets the tests of the bridge's routes see stored payments, and follow those that are due. */
public final class StoredPayments {
  private final JdbiPayments payments;
  private final DuePayments due;

  /**
   * @param listener counts and logs the changes
   */
  public StoredPayments(LedgerDatabase database, Verifiers verifiers, Payments listener) {
    payments = new JdbiPayments(database);
    due = new DuePayments(payments, new PaymentWork(payments, verifiers, listener::publish));
  }

  public PaymentState state(TxId transaction) {
    return payments.find(transaction).orElseThrow().state();
  }

  /** Checks some of the due payments, and returns how many. */
  public int round() {
    return due.round();
  }
}
