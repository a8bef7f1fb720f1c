package network.mandala.gateway.payment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.gateway.metering.JdbiMetering;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.fedai.KeyProfile;

/** Accepts clients' payment receipts, each at most once. Thread-safe. */
public final class Payments {
  private final PaymentSettings settings;
  private final String nodeId;
  private final KeyProfile profile;
  private final LightningInvoiceCheck question;
  private final JdbiMetering metering;

  public Payments(
      PaymentSettings settings, String nodeId, KeyProfile profile, JdbiMetering metering) {
    this.settings = settings;
    this.nodeId = nodeId;
    this.profile = profile;
    this.question = new LightningInvoiceCheck(settings);
    this.metering = metering;
  }

  public boolean isRequired() {
    return settings.required();
  }

  public boolean isVerified() {
    return settings.isVerified();
  }

  /**
   * Claims the call's payment while it runs.
   *
   * @param price in satoshis
   * @throws Refused if the receipt is missing, invalid or already used
   */
  public Payer.Receipt take(
      InferenceRequest request, byte[] callId, long price, Instant now, Duration holdDuration) {
    if (!settings.acceptsReceipts()) {
      throw new Refused(
          402,
          "payment-required",
          List.of(
              "this gateway cannot verify receipts, so do not pay: ask its provider to set gateway.payment.verifyUrl"));
    }
    var receipt = ReceiptCheck.require(request, nodeId, profile, price, now, settings);
    question.requireSettled(receipt);
    boolean first =
        metering.reserve(
            receipt.id(),
            receipt.payment(),
            callId,
            receipt.envelope().keyId(),
            (long) receipt.amountSats(),
            now,
            holdDuration);
    if (!first) {
      throw new Refused(400, "payment-receipt-reused");
    }
    return new Payer.Receipt(receipt.id());
  }
}
