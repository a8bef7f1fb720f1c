package network.mandala.wallet.payment;

import network.mandala.accounting.money.Satoshis;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.call.JdbiKeyAccounts;
import network.mandala.ledger.call.KeyAccount;
import network.mandala.ledger.journal.JdbiTopUps;
import org.jdbi.v3.core.Handle;

/** Posts the entries of a payment, for a project or for a key's calls, and returns their IDs. */
final class JdbiPaymentEntries {
  private static final String ACTOR = "mandala-bridge";

  private JdbiPaymentEntries() {}

  static long credit(Handle tx, Payment payment, String again) {
    boolean forCalls = KeyAccount.isId(payment.projectId());
    if (forCalls) {
      JdbiKeyAccounts.open(tx, new KeyAccount(sender(tx, payment), payment.network()));
    }
    return JdbiTopUps.credit(
            tx,
            payment.projectId(),
            Satoshis.of(payment.satoshis()),
            "payment:" + payment.transaction() + ":" + Payment.OUTPUT + again,
            forCalls ? "Payment for calls" : "Admin payment",
            ACTOR)
        .id();
  }

  private static PublicKey sender(Handle tx, Payment payment) {
    return PublicKey.parse(
        tx.createQuery("select sender from bridge_payment where id = :id")
            .bind("id", payment.id())
            .mapTo(String.class)
            .one());
  }

  static long reverse(Handle tx, long id, String why) {
    long credit =
        tx.createQuery("select credit_entry from bridge_payment where id = :id")
            .bind("id", id)
            .mapTo(Long.class)
            .one();
    return JdbiTopUps.reverse(tx, credit, "The payment was undone: " + why, ACTOR).id();
  }
}
