package network.mandala.gateway.payment;

import java.time.Instant;
import java.util.List;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.EnvelopePublicKey;
import network.mandala.identity.fedai.KeyProfile;

/** Validates a receipt, including its preimage and age. Pure. */
final class ReceiptCheck {
  private static final double BASIS_POINTS = 10_000;

  private ReceiptCheck() {}

  /** Throws {@link Refused} unless the receipt is valid for this request. */
  static void require(
      Receipt receipt,
      InferenceRequest request,
      KeyProfile profile,
      Instant now,
      PaymentSettings settings) {
    if (!(receipt.amountSats() >= 1) || receipt.amountSats() != Math.rint(receipt.amountSats())) {
      throw new Refused(400, "payment-amount-invalid");
    }
    if (!receipt.requestId().equals(request.requestId())) {
      throw new Refused(400, "payment-request-mismatch");
    }
    requireSignature(receipt, profile);
    requireSplits(receipt, settings);
    if (receipt.preimage().isEmpty()) {
      throw new Refused(400, "preimage-required");
    }
    if (!receipt.hasPreimageOfItsHash()) {
      throw new Refused(
          400, "payment-proof-missing", List.of("paymentHash: does not match the preimage"));
    }
    if (Math.abs(now.toEpochMilli() - receipt.paidAtMs()) > settings.life().toMillis()) {
      throw new Refused(
          400, "invalid-payment-receipt", List.of("paidAtMs: is too old or in the future"));
    }
  }

  /** Takes the receipt at its word, where there is no LND to ask. */
  static Settlement claimed(Receipt receipt, long price) {
    if (receipt.amountSats() < price) {
      throw new Refused(
          400, "payment-amount-invalid", List.of("amountSats: the price is " + price));
    }
    return new Settlement(receipt.payment(), (long) receipt.amountSats());
  }

  private static void requireSignature(Receipt receipt, KeyProfile profile) {
    try {
      var key = EnvelopePublicKey.parse(profile, receipt.envelope().keyId());
      if (receipt.envelope().isSignedBy(key)) {
        return;
      }
    } catch (InvalidKey e) {
      throw new Refused(401, "invalid-payment-receipt-signature");
    }
    throw new Refused(401, "invalid-payment-receipt-signature");
  }

  private static void requireSplits(Receipt receipt, PaymentSettings settings) {
    if (receipt.splits().isEmpty()) {
      return;
    }
    double total = receipt.splits().stream().mapToDouble(Receipt.Split::amountSats).sum();
    double fee = receipt.routerFeeSats();
    if (total != receipt.amountSats()) {
      throw new Refused(400, "payment-split-total-mismatch");
    }
    double share = (total - fee) * settings.maxFeeBasisPoints() / BASIS_POINTS;
    if (fee > settings.maxFeeSats() || fee > share) {
      throw new Refused(400, "router-fee-exceeds-cap");
    }
  }
}
