package network.mandala.wallet.payment;

/** Notified when a payment changes. */
interface PaymentListener {
  void changed(Payment before, Payment after);
}
