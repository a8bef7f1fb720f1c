package network.mandala.wallet.payment;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import network.mandala.accounting.money.Network;
import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.call.KeyAccount;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.PaymentResult;
import network.mandala.wallet.chain.InvalidChainData;
import network.mandala.wallet.chain.SpvProof;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.chain.WalletKeys;

/**
 * Accepts payments. An interrupted one resumes on retry or through {@link DuePayments}, and yields
 * the same ledger entry.
 *
 * <p>A payment is stored before it is broadcast, so it survives any crash. If ARC is silent, the
 * payment is pending and no error, because clients that see an error pay again.
 */
public final class TopUps {
  private static final Duration MAX_WAIT = Duration.ofSeconds(25);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final WalletKeys keys;
  private final PaymentNonces prefixes;
  private final JdbiPayments payments;
  private final Verifiers verifiers;
  private final PaymentWork work;
  private final MoneyMetrics metrics;

  TopUps(
      WalletKeys keys,
      PaymentNonces prefixes,
      JdbiPayments payments,
      Verifiers verifiers,
      PaymentWork work,
      MoneyMetrics metrics) {
    this.keys = keys;
    this.prefixes = prefixes;
    this.payments = payments;
    this.verifiers = verifiers;
    this.work = work;
    this.metrics = metrics;
  }

  /** Why no payments of this network are taken; empty if they are. */
  public Optional<String> blocker(Network network) {
    return verifiers.of(network) instanceof Verifier.None none
        ? Optional.of(none.why())
        : Optional.empty();
  }

  /** The derivation prefix for one payment of this caller to this project. */
  public String ask(PublicKey caller, String projectId, long satoshis) {
    return prefixes.issue(keys.current().publicKey(), caller, projectId, satoshis);
  }

  /**
   * Takes what a caller pays with.
   *
   * @param required what the caller was asked for
   * @param header of the request: x-bsv-payment
   * @throws PaymentRefused if nothing is credited
   * @throws CancellationException if the thread is interrupted while it waits for another check
   */
  public TopUp pay(
      PublicKey caller, String projectId, Network network, long required, String header) {
    try {
      var topUp = taken(caller, projectId, network, required, header);
      metrics.answered(
          topUp instanceof TopUp.Credited ? PaymentResult.CREDITED : PaymentResult.WAITING);
      return topUp;
    } catch (PaymentRefused e) {
      metrics.answered(e.reason());
      throw e;
    }
  }

  /** Whether this is a valid prefix that {@link #ask} gave for these arguments. */
  public boolean wasAsked(PublicKey caller, String projectId, long satoshis, String prefix) {
    return verdict(prefix, caller, projectId, satoshis) == PaymentNonces.Verdict.VALID;
  }

  /** Whether the transaction of this header is stored, in whatever state. */
  public boolean isKnown(String header) {
    return parse(header).flatMap(paid -> payments.find(paid.beef().subject().id())).isPresent();
  }

  /** Returns the prefix, if this header's transaction pays the installation and is not stored. */
  public Optional<String> findUnrecordedPrefix(PublicKey caller, String header) {
    return parse(header)
        .filter(paid -> paysInstallation(paid.beef().subject().outputs().getFirst(), caller, paid))
        .filter(paid -> payments.find(paid.beef().subject().id()).isEmpty())
        .map(PaymentHeader::prefix);
  }

  private static Optional<PaymentHeader> parse(String header) {
    try {
      return Optional.of(PaymentHeader.parse(header));
    } catch (PaymentRefused malformed) {
      return Optional.empty();
    }
  }

  private TopUp taken(
      PublicKey caller, String projectId, Network network, long required, String header) {
    var paid = PaymentHeader.parse(header);
    var known = payments.find(paid.beef().subject().id());
    if (known.isEmpty() || known.get().state() == PaymentState.REJECTED) {
      known.ifPresent(payment -> requireSame(payment, projectId));
      var checked = checked(caller, projectId, network, required, paid);
      if (known.isEmpty()) {
        requireFresh(paid.prefix(), caller, projectId, required);
      } else if (!known.get().prefix().equals(paid.prefix())) {
        throw new PaymentRefused(
            PaymentResult.PREFIX, "This transaction was already submitted with another prefix.");
      }
      return take(checked);
    }
    requireSame(known.get(), projectId);
    return follow(known.get());
  }

  /** All offline checks. */
  private NewPayment checked(
      PublicKey caller, String projectId, Network network, long required, PaymentHeader paid) {
    SpvProof evidence;
    try {
      evidence = SpvProof.of(paid.beef());
    } catch (InvalidChainData e) {
      throw new PaymentRefused(
          PaymentResult.UNPROVEN, "The transaction is not proven: " + e.getMessage() + ".");
    }
    if (verifiers.of(network) instanceof Verifier.TrustedTest && evidence.unchecked() > 0) {
      throw new PaymentRefused(
          PaymentResult.UNPROVEN, "In test mode, only P2PKH inputs are accepted.");
    }
    var output = evidence.subject().outputs().getFirst();
    if (!paysInstallation(output, caller, paid)) {
      throw new PaymentRefused(
          PaymentResult.MISDIRECTED, "The first output does not pay to the key of this request.");
    }
    if (output.satoshis() < required) {
      throw new PaymentRefused(
          PaymentResult.SHORT,
          "The first output has "
              + output.satoshis()
              + " satoshis, but must have "
              + required
              + ".");
    }
    return new NewPayment(
        evidence.subject().id(),
        paid.prefix(),
        paid.suffix(),
        caller,
        network,
        projectId,
        required,
        output.satoshis(),
        paid.bytes());
  }

  /**
   * A request from before a rotation is paid to the old key. Later ones must not be: whoever has
   * that key could take the payment back.
   */
  private boolean paysInstallation(TxOutput output, PublicKey caller, PaymentHeader paid) {
    return keys.findOwner(
            output, key -> PaymentKeys.received(key.with(caller), paid.prefix(), paid.suffix()))
        .map(WalletKey::publicKey)
        .filter(
            payee ->
                payee.equals(keys.current().publicKey())
                    || PaymentNonces.names(paid.prefix(), payee))
        .isPresent();
  }

  /**
   * A payment for calls may have waited in the proxy through an outage, so its prefix lasts until
   * the installation's key or the session key is replaced.
   */
  private PaymentNonces.Verdict verdict(
      String prefix, PublicKey caller, String projectId, long satoshis) {
    var verdict = prefixes.check(prefix, caller, projectId, satoshis);
    return verdict == PaymentNonces.Verdict.EXPIRED
            && KeyAccount.isId(projectId)
            && PaymentNonces.names(prefix, keys.current().publicKey())
        ? PaymentNonces.Verdict.VALID
        : verdict;
  }

  private void requireFresh(String prefix, PublicKey caller, String projectId, long required) {
    switch (verdict(prefix, caller, projectId, required)) {
      case VALID -> {}
      case EXPIRED ->
          throw new PaymentRefused(
              PaymentResult.PREFIX,
              "The derivation prefix has expired: ask again without a payment.");
      case FOREIGN ->
          throw new PaymentRefused(
              PaymentResult.PREFIX,
              "The derivation prefix was not issued by this provider for this identity, "
                  + "project and amount.");
    }
  }

  private TopUp take(NewPayment payment) {
    var received =
        verifiers.of(payment.network()) instanceof Verifier.TrustedTest
            ? payments.trust(payment)
            : payments.receive(payment);
    return switch (received) {
      case JdbiPayments.Received.Mine mine -> {
        if (mine.payment().state() == PaymentState.TRUSTED) {
          metrics.credited("test", mine.payment().satoshis());
        }
        yield result(settled(mine.payment()));
      }
      case JdbiPayments.Received.Known known -> {
        requireSame(known.payment(), payment.projectId());
        yield follow(known.payment());
      }
      case JdbiPayments.Received.PrefixUsed used ->
          throw new PaymentRefused(
              PaymentResult.PREFIX,
              "The derivation prefix was used for another payment: ask again without a payment.");
    };
  }

  private Payment settled(Payment payment) {
    return payment.state() == PaymentState.RECEIVED ? work.advance(payment) : payment;
  }

  /** Waits for a check that is already running, or runs one. */
  private TopUp follow(Payment known) {
    if (KeyAccount.isId(known.projectId())) {
      // Anybody can repeat a payment for calls, and each wait would take a connection of the proxy.
      return result(known);
    }
    var now = known;
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (isOpen(now)) {
      if (!now.working()) {
        return result(payments.lease(now.id()) ? work.advance(now) : payments.get(now.id()));
      }
      if (System.nanoTime() - end > 0) {
        break;
      }
      pause();
      now = payments.get(now.id());
    }
    return result(now);
  }

  private static boolean isOpen(Payment payment) {
    return switch (payment.state()) {
      case RECEIVED, BROADCAST, CONTESTED -> true;
      case SEEN, MINED, TRUSTED, REJECTED, REVERSED -> false;
    };
  }

  private static TopUp result(Payment payment) {
    return switch (payment.state()) {
      case SEEN, MINED, TRUSTED -> new TopUp.Credited(payment.satoshis(), payment.balanceAfter());
      case RECEIVED, BROADCAST -> new TopUp.Waiting(payment.why());
      case CONTESTED, REJECTED ->
          throw new PaymentRefused(
              PaymentResult.REJECTED, "The payment is not credited: " + payment.why() + ".");
      case REVERSED ->
          throw new PaymentRefused(
              PaymentResult.REJECTED,
              "The payment was credited, then reversed: " + payment.why() + ".");
    };
  }

  private static void requireSame(Payment known, String projectId) {
    if (!known.projectId().equals(projectId)) {
      throw new PaymentRefused(
          PaymentResult.ELSEWHERE, "This transaction has paid for another project.");
    }
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while a payment was checked");
    }
  }
}
