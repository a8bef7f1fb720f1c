package network.mandala.bridge.payment;

/** Notified when a payment changes. */
interface PaymentListener {
  void changed(Payment before, Payment after);
}
