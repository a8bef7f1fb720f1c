package network.mandala.gateway.payment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.gateway.metering.Metering;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;

/** Accepts clients' payment receipts, each at most once. Thread-safe. */
public final class Payments {
  private final PaymentSettings settings;
  private final String nodeId;
  private final KeyProfile profile;
  private final LightningInvoiceCheck question;
  private final Metering metering;

  /** Null without an LND. */
  private final LightningPayments lightning;

  /**
   * @param key signs payment requests, as {@code keyId}
   */
  public Payments(
      PaymentSettings settings,
      String nodeId,
      String keyId,
      EnvelopePrivateKey key,
      Metering metering) {
    this.settings = settings;
    this.nodeId = nodeId;
    this.profile = key.profile();
    this.lightning =
        settings.lightning().hasLnd() ? new LightningPayments(settings, nodeId, keyId, key) : null;
    this.question = new LightningInvoiceCheck(settings);
    this.metering = metering;
  }

  public boolean isRequired() {
    return settings.required();
  }

  public boolean isVerified() {
    return settings.isVerified();
  }

  /** What a Lightning payment must be for a price in the satoshis of the price list. */
  public long btcSatoshis(long price) {
    return settings.lightning().rate().btcSatoshis(price);
  }

  /** The models as routers and peers see them: with prices in Bitcoin. */
  public Pools pricedInBtc(Pools pools) {
    return new BtcPricedPools(pools, settings.lightning().rate());
  }

  /**
   * Claims the call's payment while it runs.
   *
   * @param price in the satoshis of the price list
   * @throws Refused if the receipt is missing, invalid or already used
   */
  public Payer.Receipt take(PayableCall call, long price, Instant now, Duration holdDuration) {
    if (!settings.acceptsReceipts()) {
      throw new Refused(
          402,
          "payment-required",
          List.of(
              "this gateway cannot verify receipts, so do not pay: ask its provider to set gateway.payment.lightning or gateway.payment.verifyUrl"));
    }
    long btcPrice = btcSatoshis(price);
    var receipt =
        Receipt.addressedTo(nodeId, call.request().receipts())
            .orElseThrow(
                () ->
                    lightning == null
                        ? new Refused(402, "payment-required")
                        : lightning.requestPayment(call, btcPrice, now));
    ReceiptCheck.require(receipt, call.request(), profile, now, settings);
    var settlement =
        lightning == null
            ? ReceiptCheck.claimed(receipt, btcPrice)
            : lightning.requireSettled(receipt, call, btcPrice, now);
    question.requireSettled(receipt);
    boolean first =
        metering.reserve(
            receipt.id(),
            settlement.id(),
            call.id(),
            receipt.envelope().keyId(),
            settlement.btcSatoshis(),
            now,
            holdDuration);
    if (!first) {
      throw new Refused(400, "payment-receipt-reused");
    }
    return new Payer.Receipt(receipt.id());
  }
}
