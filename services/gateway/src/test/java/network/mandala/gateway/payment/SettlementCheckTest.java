package network.mandala.gateway.payment;

import static network.mandala.gateway.testing.Calls.CLIENT;
import static network.mandala.gateway.testing.Calls.NODE;
import static network.mandala.gateway.testing.Calls.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.testing.Calls;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.inference.Rates;
import network.mandala.lightning.Invoice;
import network.mandala.lightning.Invoice.Htlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettlementCheckTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final InvoiceMemo memos = new InvoiceMemo("node-1", NODE);
  private final SettlementCheck check = new SettlementCheck(memos, Duration.ofMinutes(5));
  private final ObjectNode payload = Calls.ask("abcd").put("requestId", "req-7");
  private final ObjectNode claim = Calls.receipt(payload, 10);

  @ParameterizedTest
  @CsvSource({
    // received msat, claimed, of which the router's, price now, age in seconds
    "10000, 10, 0, 10,   0, 10",
    "10000, 10, 0, 99,   0, 10",
    "20999, 10, 0, 10,   0, 20",
    "10000, 11, 1, 10,   0, 10",
    "10000, 10, 0, 10, 300, 10",
    "10000, 10, 0, 10, 301, invalid-payment-receipt",
    "10000, 11, 0, 10,   0, payment-amount-invalid",
    " 9999,  9, 0,  1,   0, payment-amount-invalid"
  })
  void anInvoiceOfTenSatoshisCountsAtWhatArrived(
      long received, long claimed, long fee, long price, long age, String expected) {
    claim.put("amountSats", claimed);
    claim.withArray("splits").addObject().put("amountSats", fee).put("role", "router-fee");

    assertThat(outcome(invoice(memos, received, age), payload, price)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"requestId", "modelId", "prompt"})
  void anInvoiceIsForOneRequest(String member) {
    var other = payload.deepCopy().put(member, "other");

    assertThat(outcome(invoice(memos, 10_000, 0), other, 10)).isEqualTo("payment-request-mismatch");
  }

  @Test
  void anotherGatewaysInvoicePaysNothing() {
    for (var other : List.of(new InvoiceMemo("node-2", NODE), new InvoiceMemo("node-1", ROUTER))) {
      assertThat(outcome(invoice(other, 10_000, 0), payload, 10))
          .isEqualTo("payment-request-mismatch");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "node-1 KEY req-7, 10",
    "node-2 KEY req-7, payment-request-mismatch",
    "node-1 KEY req-70, payment-request-mismatch",
    "'', payment-request-mismatch"
  })
  void aKeysendMustNameThePayeeTheKeyAndTheRequest(String message, String expected) {
    var htlc = new Htlc(10_000, message.replace("KEY", CLIENT.publicKey().text()));

    assertThat(outcome(keysend(htlc), payload, 10)).isEqualTo(expected);
  }

  @Test
  void aSecondTransferToAKeysendsHashIsAnotherPayment() {
    var both = keysend(new Htlc(10_000, message(CLIENT)), new Htlc(12_000, message(ROUTER)));

    var first = check.require(both, receipt(CLIENT), call(payload), 10, NOW);
    var second = check.require(both, receipt(ROUTER), call(payload), 10, NOW);

    assertThat(first.btcSatoshis()).isEqualTo(10);
    assertThat(second.btcSatoshis()).isEqualTo(12);
    assertThat(first.id()).hasSize(32).isNotEqualTo(second.id());
  }

  @ParameterizedTest
  @CsvSource({"1, 3000, 1", "3000, 3000, 1", "3001, 3000, 2", "25, 1, 25"})
  void pricesAreRoundedUpToBitcoin(long bsv, long bsvPerBtc, long btc) {
    var rate = new ExchangeRate(bsvPerBtc);

    assertThat(rate.btcSatoshis(bsv)).isEqualTo(btc);
    assertThat(rate.inBtc(new Rates(bsv, 0, bsv))).isEqualTo(new Rates(btc, 0, btc));
  }

  private Invoice invoice(InvoiceMemo issuer, long receivedMillisatoshis, long ageSeconds) {
    return new Invoice(
        issuer.of(call(payload), receipt(CLIENT).payment(), 10_000),
        10_000,
        false,
        true,
        NOW.minusSeconds(ageSeconds),
        List.of(new Htlc(receivedMillisatoshis, "")));
  }

  private static Invoice keysend(Htlc... htlcs) {
    return new Invoice("", htlcs[0].millisatoshis(), true, true, NOW, List.of(htlcs));
  }

  private static String message(EnvelopePrivateKey key) {
    return "node-1 " + key.publicKey().text() + " req-7";
  }

  private Receipt receipt(EnvelopePrivateKey signer) {
    return Receipt.addressedTo("node-1", List.of(Calls.signed(claim, signer))).orElseThrow();
  }

  private static PayableCall call(ObjectNode payload) {
    return new PayableCall(new byte[0], "key", "nonce", InferenceRequest.parse(payload.toString()));
  }

  /** The satoshis that count, or the error. */
  private String outcome(Invoice invoice, ObjectNode request, long price) {
    try {
      return Long.toString(
          check.require(invoice, receipt(CLIENT), call(request), price, NOW).btcSatoshis());
    } catch (Refused e) {
      return e.error();
    }
  }
}
