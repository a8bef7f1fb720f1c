package network.mandala.wallet.payment;

import static java.util.Objects.requireNonNull;

import network.mandala.wallet.chain.AtomicBeef;
import network.mandala.wallet.chain.Blocks;
import network.mandala.wallet.chain.BroadcastStatus;
import network.mandala.wallet.chain.ChainServiceUnavailable;
import network.mandala.wallet.chain.InvalidChainData;
import network.mandala.wallet.chain.SpvProof;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks one payment with the network and stores the result. Crashes and concurrent runs are safe:
 * broadcasting is idempotent, and the result is written in one transaction.
 */
final class PaymentWork {
  private static final Logger log = LoggerFactory.getLogger(PaymentWork.class);

  private final JdbiPayments payments;
  private final Verifiers verifiers;
  private final PaymentListener listener;

  PaymentWork(JdbiPayments payments, Verifiers verifiers, PaymentListener listener) {
    this.payments = payments;
    this.verifiers = verifiers;
    this.listener = listener;
  }

  /**
   * @param payment whose lease the caller has
   * @return as it is afterward
   */
  Payment advance(Payment payment) {
    try {
      if (verifiers.of(payment.network()) instanceof Verifier.Chain chain) {
        var after = payments.apply(payment.id(), credible(payment, report(chain, payment)));
        listener.changed(payment, after);
        return after;
      }
      return payments.postpone(
          payment.id(), "payment verification is no longer configured for this network");
    } catch (ChainServiceUnavailable e) {
      log.warn("Payment {} is pending: {}", payment.transaction(), e.getMessage());
      return payments.postpone(payment.id(), requireNonNull(e.getMessage()));
    }
  }

  /** A replaceable transaction counts only once it is mined. */
  private BroadcastStatus credible(Payment payment, BroadcastStatus report) {
    return report instanceof BroadcastStatus.Seen
            && !payment.everCredited()
            && AtomicBeef.parse(payments.beef(payment.id())).isReplaceable()
        ? new BroadcastStatus.Pending("it has a lock time, so it is credited once it is in a block")
        : report;
  }

  private BroadcastStatus report(Verifier.Chain chain, Payment payment) {
    if (payment.state() != PaymentState.RECEIVED) {
      var report = chain.broadcaster().status(payment.transaction());
      if (!(report instanceof BroadcastStatus.NotKnown)) {
        return Blocks.verified(chain.headers(), payment.transaction(), report);
      }
    }
    return submit(chain, payment);
  }

  private BroadcastStatus submit(Verifier.Chain chain, Payment payment) {
    SpvProof evidence;
    try {
      evidence = SpvProof.of(AtomicBeef.parse(payments.beef(payment.id())));
    } catch (InvalidChainData e) {
      return new BroadcastStatus.Unproven(requireNonNull(e.getMessage()));
    }
    switch (chain.headers().check(evidence.roots())) {
      case ON_LONGEST_CHAIN -> {}
      case NOT_ON_IT -> {
        return new BroadcastStatus.Unproven("its proofs are not of the longest chain");
      }
      case NOT_KNOWN_YET -> {
        if (payment.ageSeconds() >= Settlement.PATIENCE.toSeconds()) {
          return new BroadcastStatus.Unproven("its proofs refer to unknown blocks");
        }
        throw new ChainServiceUnavailable("the block headers service has not seen its blocks yet");
      }
    }
    if (evidence.unproven().isEmpty()) {
      return new BroadcastStatus.Mined(new byte[0]);
    }
    // The oldest are the first, and the payment itself is the last.
    for (var before : evidence.unproven()) {
      if (before.id().equals(payment.transaction())) {
        break;
      }
      var report = chain.broadcaster().announce(before, evidence.all());
      if (isAgainst(report)) {
        return report;
      }
    }
    return Blocks.verified(
        chain.headers(),
        payment.transaction(),
        chain.broadcaster().submit(evidence.subject(), evidence.all()));
  }

  private static boolean isAgainst(BroadcastStatus report) {
    return switch (report) {
      case BroadcastStatus.Rejected rejected -> true;
      case BroadcastStatus.Refused refused -> true;
      case BroadcastStatus.Unproven unproven -> true;
      case BroadcastStatus.Contested contested -> true;
      case BroadcastStatus.Seen seen -> false;
      case BroadcastStatus.Mined mined -> false;
      case BroadcastStatus.Pending pending -> false;
      case BroadcastStatus.NotKnown notKnown -> false;
    };
  }
}
