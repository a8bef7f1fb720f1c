package network.mandala.gateway.payment;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import network.mandala.gateway.request.RateLimit;
import network.mandala.gateway.request.Refused;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.lightning.LndClient;
import network.mandala.lightning.LndUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Issues invoices and confirms payments with the provider's LND. Fails closed. Thread-safe. */
final class LightningPayments {
  private static final Logger log = LoggerFactory.getLogger(LightningPayments.class);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int PREIMAGE_BYTES = 32;

  /** One bitcoin. LND refuses far larger invoices, which would look like an outage. */
  private static final long MAX_INVOICE_SATOSHIS = 100_000_000;

  private final LightningSettings settings;
  private final Duration life;
  private final String nodeId;
  private final String keyId;
  private final EnvelopePrivateKey key;
  private final LndClient lnd;
  private final InvoiceMemo memos;
  private final SettlementCheck check;
  private final SecureRandom random = new SecureRandom();
  private final RateLimit invoicesOfKey = new RateLimit(MINUTE);
  private final RateLimit invoices = new RateLimit(MINUTE);
  private final RateLimit warnings = new RateLimit(MINUTE);

  LightningPayments(PaymentSettings settings, String nodeId, String keyId, EnvelopePrivateKey key) {
    this.settings = settings.lightning();
    this.life = settings.life();
    this.nodeId = nodeId;
    this.keyId = keyId;
    this.key = key;
    this.lnd = new LndClient(settings.lightning().lnd(), settings.verifyTimeout());
    this.memos = new InvoiceMemo(nodeId, key);
    this.check = new SettlementCheck(memos, life);
  }

  /** The refusal of a call without a receipt: a 402 with a new invoice, or why there is none. */
  Refused requestPayment(PayableCall call, long btcSatoshis, Instant now) {
    if (btcSatoshis > MAX_INVOICE_SATOSHIS) {
      return new Refused(
          400, "payment-amount-invalid", List.of("the price exceeds one bitcoin: lower maxTokens"));
    }
    // Keys cost nothing, so only the second limit bounds what LND stores.
    if (!invoicesOfKey.allows(call.keyId(), settings.invoicesPerKey(), now)
        || !invoices.allows("", settings.invoicesPerMinute(), now)) {
      return new Refused(429, "rate-limited", List.of("too many invoices: try again in a minute"));
    }
    var preimage = new byte[PREIMAGE_BYTES];
    random.nextBytes(preimage);
    var hash = Sha256.of(preimage);
    var memo = memos.of(call, hash, btcSatoshis * SettlementCheck.MILLISATOSHIS_PER_SATOSHI);
    try {
      var invoice = lnd.addInvoice(preimage, btcSatoshis, memo, life);
      return paymentRequired(call, btcSatoshis, invoice, HexFormat.of().formatHex(hash), now);
    } catch (LndUnavailable e) {
      return unavailable(e, now);
    }
  }

  private Refused paymentRequired(
      PayableCall call, long btcSatoshis, String invoice, String hash, Instant now) {
    var request =
        Json.object()
            .put("requestId", call.request().requestId())
            .put("payeeType", "node")
            .put("payeeId", nodeId)
            .put("amountSats", btcSatoshis)
            .put("invoice", invoice)
            .put("paymentHash", hash)
            .put("expiresAtMs", now.plus(life).toEpochMilli());
    request.putObject("metadata").put("currency", "BTC");
    return Refused.paymentRequired(
        Envelope.sign(request.toString(), call.nonce(), now.toEpochMilli(), keyId, key).json(),
        List.of(
            "amountSats: " + btcSatoshis + " (Bitcoin)",
            "payeeId: " + nodeId,
            "paymentHash: " + hash,
            "invoice: " + invoice));
  }

  /**
   * @throws Refused unless LND has received a payment for this call
   */
  Settlement requireSettled(Receipt receipt, PayableCall call, long btcPrice, Instant now) {
    try {
      var invoice = lnd.findInvoice(receipt.payment()).orElseThrow(SettlementCheck::notForThisCall);
      return check.require(invoice, receipt, call, btcPrice, now);
    } catch (LndUnavailable e) {
      throw unavailable(e, now);
    }
  }

  private Refused unavailable(LndUnavailable cause, Instant now) {
    if (warnings.allows("", 1, now)) {
      log.warn("Cannot take Lightning payments: {}", cause.getMessage());
    }
    return new Refused(
        503,
        "payment-unavailable",
        List.of(
            "the provider's Lightning service does not answer; no receipt was used: try again"));
  }
}
