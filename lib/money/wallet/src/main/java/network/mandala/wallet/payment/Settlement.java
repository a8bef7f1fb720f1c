package network.mandala.wallet.payment;

import java.time.Duration;
import java.util.Optional;
import network.mandala.wallet.chain.BroadcastStatus;

/**
 * Decides a payment's next state from its broadcast status.
 *
 * @param nextCheck when the network is to be asked again; empty: never
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record Settlement(PaymentState state, Money money, String why, Optional<Duration> nextCheck) {
  /** Miners drop unconfirmed transactions after this long. */
  static final Duration PATIENCE = Duration.ofDays(14);

  /** Whoever was credited once gets it back if it is mined until then. */
  private static final Duration TRACK_AFTER_CREDIT = PATIENCE.multipliedBy(2);

  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration OFTEN = Duration.ofMinutes(1);
  private static final Duration RARELY = Duration.ofMinutes(30);
  private static final Duration SELDOM = Duration.ofHours(6);
  private static final int MAX_DOUBLINGS = 9;

  enum Money {
    NOTHING,
    CREDIT,
    /** The credit is undone, once. */
    REVERSE,
    /** What was undone is credited after all, once. */
    CREDIT_AGAIN
  }

  static Settlement of(Payment payment, BroadcastStatus report) {
    return switch (report) {
      case BroadcastStatus.Mined mined -> mined(payment);
      case BroadcastStatus.Seen seen -> seen(payment);
      case BroadcastStatus.Contested contested ->
          lost(payment, PaymentState.CONTESTED, "another transaction spends the same input");
      case BroadcastStatus.Rejected rejected ->
          lost(payment, PaymentState.REJECTED, rejected.why());
      case BroadcastStatus.Refused refused -> lost(payment, PaymentState.REJECTED, refused.why());
      case BroadcastStatus.Unproven unproven ->
          payment.everCredited()
              ? lost(payment, PaymentState.REJECTED, unproven.why())
              : new Settlement(
                  PaymentState.REJECTED, Money.NOTHING, unproven.why(), Optional.empty());
      case BroadcastStatus.Pending pending -> waiting(payment, pending.status());
      case BroadcastStatus.NotKnown notKnown -> waiting(payment, "the network does not know it");
    };
  }

  /** When to check again after no response. */
  static Duration afterSilence(int attempts) {
    return doubled(SOON, attempts, RARELY);
  }

  private static Settlement mined(Payment payment) {
    var money =
        !payment.everCredited()
            ? Money.CREDIT
            : payment.funded() ? Money.NOTHING : Money.CREDIT_AGAIN;
    return new Settlement(PaymentState.MINED, money, "", Optional.empty());
  }

  /** What was reversed comes back only with a block: another transaction may still win. */
  private static Settlement seen(Payment payment) {
    if (payment.state() == PaymentState.REVERSED) {
      return waiting(payment, payment.why());
    }
    return new Settlement(
        PaymentState.SEEN,
        payment.everCredited() ? Money.NOTHING : Money.CREDIT,
        "",
        Optional.of(doubled(OFTEN, payment.attempts(), isOld(payment) ? SELDOM : RARELY)));
  }

  /** Some miner may take it anyway, so it is asked about for some time. */
  private static Settlement lost(Payment payment, PaymentState uncredited, String why) {
    return new Settlement(
        payment.everCredited() ? PaymentState.REVERSED : uncredited,
        payment.funded() ? Money.REVERSE : Money.NOTHING,
        why,
        stillAsked(payment));
  }

  private static Optional<Duration> stillAsked(Payment payment) {
    var end = payment.everCredited() ? TRACK_AFTER_CREDIT : PATIENCE;
    return payment.ageSeconds() < end.toSeconds()
        ? Optional.of(doubled(OFTEN, payment.attempts(), payment.everCredited() ? RARELY : SELDOM))
        : Optional.empty();
  }

  private static Settlement waiting(Payment payment, String why) {
    // A network that has just come back may need a moment: it has to say the same twice.
    if (isOld(payment) && (!payment.funded() || payment.why().equals(why))) {
      return lost(
          payment, PaymentState.REJECTED, "it is unconfirmed, and the network has dropped it");
    }
    return new Settlement(
        payment.state() == PaymentState.RECEIVED || payment.state() == PaymentState.REJECTED
            ? PaymentState.BROADCAST
            : payment.state(),
        Money.NOTHING,
        why,
        Optional.of(doubled(payment.funded() ? OFTEN : SOON, payment.attempts(), RARELY)));
  }

  private static boolean isOld(Payment payment) {
    return payment.ageSeconds() >= PATIENCE.toSeconds();
  }

  private static Duration doubled(Duration first, int attempts, Duration most) {
    var delay = first.multipliedBy(1L << Math.min(Math.max(attempts, 0), MAX_DOUBLINGS));
    return delay.compareTo(most) > 0 ? most : delay;
  }
}
