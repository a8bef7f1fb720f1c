package network.mandala.wallet.payment;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import network.mandala.identity.TokenKeys;
import network.mandala.ledger.call.KeyAccount;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.ProjectLog;
import network.mandala.wallet.chain.WalletKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires payment processing. */
public final class Payments {
  private static final Logger log = LoggerFactory.getLogger(Payments.class);

  private final ProjectLog logs;
  private final TopUps topUps;
  private final JdbiPayments payments;
  private final PaymentWork work;
  private final MoneyMetrics metrics;

  /**
   * @param prefixKeys seal the derivation prefixes of payment requests
   * @param prefixLife how long a payment request is valid
   */
  public Payments(
      WalletKeys nodeKeys,
      TokenKeys prefixKeys,
      Duration prefixLife,
      Verifiers verifiers,
      LedgerDatabase database,
      ProjectLog logs,
      MoneyMetrics metrics,
      Clock clock,
      SecureRandom random) {
    this.logs = logs;
    this.metrics = metrics;
    this.payments = new JdbiPayments(database);
    this.work = new PaymentWork(payments, verifiers, this::publish);
    this.topUps =
        new TopUps(
            nodeKeys,
            new PaymentNonces(prefixKeys, prefixLife, clock, random),
            payments,
            verifiers,
            work,
            metrics);
  }

  public TopUps topUps() {
    return topUps;
  }

  /** Follows payments until they are in a block. */
  public BooleanSupplier due() {
    return new DuePayments(payments, work);
  }

  void publish(Payment before, Payment after) {
    var network = after.network().name().toLowerCase(Locale.ROOT);
    if (before.funded() && !after.funded()) {
      metrics.reversed(network, after.satoshis());
      log.warn(
          "Payment {} of {} sat to project {} was reversed: {}",
          after.transaction(),
          after.satoshis(),
          after.projectId(),
          after.why());
      tell(
          after,
          "Payment %s of %d sat was reversed: %s"
              .formatted(after.transaction(), after.satoshis(), after.why()));
    } else if (!before.funded() && after.funded()) {
      metrics.credited(network, after.satoshis());
      tell(
          after,
          "Payment %s of %d sat was credited".formatted(after.transaction(), after.satoshis()));
    }
  }

  /** A key that pays calls has no log. */
  private void tell(Payment payment, String message) {
    if (!KeyAccount.isId(payment.projectId())) {
      logs.add(payment.projectId(), message);
    }
  }
}
