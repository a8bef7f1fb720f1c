package network.mandala.wallet.payment;

import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import network.mandala.ledger.database.LedgerUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks payments until they are mined. One replica at a time claims each. */
final class DuePayments implements BooleanSupplier {
  private static final Logger log = LoggerFactory.getLogger(DuePayments.class);
  private static final int AT_ONCE = 16;

  private final JdbiPayments payments;
  private final PaymentWork work;

  DuePayments(JdbiPayments payments, PaymentWork work) {
    this.payments = payments;
    this.work = work;
  }

  @Override
  public boolean getAsBoolean() {
    return round() == AT_ONCE;
  }

  /** Checks up to 16 due payments and returns how many. */
  int round() {
    var due = payments.claim(AT_ONCE);
    try (var each = Executors.newVirtualThreadPerTaskExecutor()) {
      due.forEach(payment -> each.execute(() -> advance(payment)));
    }
    return due.size();
  }

  /** A failed payment is retried when its claim expires, and blocks no others. */
  private void advance(Payment payment) {
    try {
      work.advance(payment);
    } catch (LedgerUnavailable e) {
      log.warn("Payment {} is pending: {}", payment.transaction(), e.getMessage());
    } catch (RuntimeException e) {
      log.error("Cannot check payment {}", payment.transaction(), e);
    }
  }
}
