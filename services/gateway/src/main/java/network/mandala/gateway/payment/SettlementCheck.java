package network.mandala.gateway.payment;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.Sha256;
import network.mandala.lightning.Invoice;

/** Decides whether what LND received pays for a call. Pure. */
final class SettlementCheck {
  static final long MILLISATOSHIS_PER_SATOSHI = 1000;

  private final InvoiceMemo memos;
  private final Duration life;

  SettlementCheck(InvoiceMemo memos, Duration life) {
    this.memos = memos;
    this.life = life;
  }

  /**
   * @param invoice LND's, with the receipt's payment hash
   * @param btcPrice in satoshis. An invoice is honored even if the price has risen since.
   * @throws Refused if it does not pay
   */
  Settlement require(
      Invoice invoice, Receipt receipt, PayableCall call, long btcPrice, Instant now) {
    var settlement =
        invoice.keysend() ? ofKeysend(invoice, receipt) : ofInvoice(invoice, receipt, call);
    if (!invoice.settled()) {
      throw refused("payment-unsettled", "the invoice is not paid");
    }
    if (invoice.settledAt().plus(life).isBefore(now)) {
      throw refused(
          "invalid-payment-receipt", "the payment is older than " + life.toSeconds() + " seconds");
    }
    long due =
        invoice.keysend() ? btcPrice : invoice.askedMillisatoshis() / MILLISATOSHIS_PER_SATOSHI;
    long received = settlement.btcSatoshis();
    if (received < due || received < receipt.amountSats() - receipt.routerFeeSats()) {
      throw refused(
          "payment-amount-invalid",
          "amountSats: %d arrived, and the price is %d".formatted(received, due));
    }
    return settlement;
  }

  private Settlement ofInvoice(Invoice invoice, Receipt receipt, PayableCall call) {
    if (!memos.matches(invoice.memo(), call, receipt.payment(), invoice.askedMillisatoshis())) {
      throw notForThisCall();
    }
    return new Settlement(receipt.payment(), satoshis(invoice.htlcs()));
  }

  /**
   * Only the payee can read a keysend's message. Transfers with another message are another
   * payment, so that a node on the route cannot use up this one by paying to the same hash.
   */
  private static Settlement ofKeysend(Invoice invoice, Receipt receipt) {
    var message =
        String.join(" ", receipt.payeeId(), receipt.envelope().keyId(), receipt.requestId());
    var own = invoice.htlcs().stream().filter(htlc -> htlc.message().equals(message)).toList();
    if (own.isEmpty()) {
      throw notForThisCall();
    }
    var id = Sha256.running();
    id.update(receipt.payment());
    return new Settlement(id.digest(message.getBytes(StandardCharsets.UTF_8)), satoshis(own));
  }

  private static long satoshis(List<Invoice.Htlc> htlcs) {
    return htlcs.stream().mapToLong(Invoice.Htlc::millisatoshis).sum() / MILLISATOSHIS_PER_SATOSHI;
  }

  /** Also for an unknown hash, so that callers learn nothing of the provider's other payments. */
  static Refused notForThisCall() {
    return refused(
        "payment-request-mismatch",
        "paymentHash: is neither of an invoice for this key, requestId, model, prompt and maxTokens, nor of a keysend with the message 'PAYEE RECEIPT-KEY REQUEST-ID'");
  }

  private static Refused refused(String error, String detail) {
    return new Refused(400, error, List.of(detail));
  }
}
