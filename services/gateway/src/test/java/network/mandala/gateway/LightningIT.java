package network.mandala.gateway;

import static network.mandala.gateway.testing.Calls.CLIENT;
import static network.mandala.gateway.testing.Calls.NODE;
import static network.mandala.gateway.testing.Calls.ROUTER;
import static network.mandala.gateway.testing.Calls.ask;
import static network.mandala.gateway.testing.Calls.json;
import static network.mandala.gateway.testing.Calls.paid;
import static network.mandala.gateway.testing.Calls.receipt;
import static network.mandala.gateway.testing.Calls.signed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.gateway.SimnetLnd.Proof;
import network.mandala.gateway.testing.PlayGateway;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Calls that are paid over a real channel between two lnd daemons. */
class LightningIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  /** In Bitcoin: 16 tokens at 1,500 BSV satoshis, and 1,000 BSV for one BTC. */
  private static final long PRICE = 24;

  private static Simnet simnet;
  private static PlayGateway gateway;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    var prices =
        Map.of(MeterItem.of(Meter.TOKENS_OUT, "mock-model"), Millisatoshis.of(1_500_000_000));
    mysql.ledger().prices().publish(prices, Instant.EPOCH, "prices");
    simnet = new Simnet(folder);
    simnet.start();
    gateway = gateway(Map.of());
  }

  @AfterAll
  static void stop() {
    if (gateway != null) {
      gateway.close();
    }
    simnet.close();
  }

  @Test
  void aCallWithoutAReceiptGetsASignedInvoiceAtTheProvidersRate() throws Exception {
    var answer = gateway.post("/infer", signed(ask("abcd"), "n-1", System.currentTimeMillis()));

    assertThat(answer.statusCode()).isEqualTo(402);
    var payment = json(answer.body()).path("payment");
    assertThat(Envelope.parse(payment.toString()).isSignedBy(NODE.publicKey())).isTrue();
    assertThat(payment.path("nonce").asText()).isEqualTo("n-1");
    assertThat(payment.at("/payload/amountSats").asLong()).isEqualTo(PRICE);
    var decoded = simnet.payer().call("/v1/payreq/" + invoice(payment.path("payload")), null);
    assertThat(decoded.path("num_satoshis").asLong()).isEqualTo(PRICE);
    assertThat(decoded.path("payment_hash")).isEqualTo(payment.at("/payload/paymentHash"));
    assertThat(decoded.path("destination").asText()).isEqualTo(simnet.provider().publicKey());
    assertThat(decoded.path("expiry").asLong()).isEqualTo(300);
  }

  @Test
  void aPaidInvoicePaysForOneCallWhateverReceiptOrNonceClaimsIt() {
    var call = ask("abcd");
    var proof = pay(call);
    var first = withReceipt(call, proof, PRICE, CLIENT);

    assertThat(outcome(gateway, first)).isEqualTo("200");
    assertThat(outcome(gateway, first)).isEqualTo("400 payment-receipt-reused");
    assertThat(outcome(gateway, withReceipt(call, proof, PRICE, ROUTER)))
        .isEqualTo("400 payment-receipt-reused");
  }

  @Test
  void replicasAnswerOneOfManyClaimsOfAnInvoiceThatAnotherIssued() {
    var call = ask("abcd");
    var proof = pay(call);
    try (var one = gateway(Map.of());
        var two = gateway(Map.of())) {
      var outcomes =
          Stream.of(one, two, one, two, one, two)
              .parallel()
              .map(replica -> outcome(replica, withReceipt(call, proof, PRICE, CLIENT)))
              .toList();

      assertThat(outcomes)
          .containsOnlyOnce("200")
          .containsOnly("200", "400 payment-receipt-reused");
    }
  }

  @Test
  void anUnpaidInvoicePaysNothingEvenWithItsPreimage() {
    var call = ask("abcd");
    var hash = paymentRequest(call).path("paymentHash").asText();
    var preimage = simnet.provider().call("/v1/invoice/" + hash, null).path("r_preimage");

    var proof = new Proof(hash, SimnetLnd.hex(preimage));

    assertThat(outcome(gateway, withReceipt(call, proof, PRICE, CLIENT)))
        .isEqualTo("400 payment-unsettled");
  }

  @Test
  void aMadeUpPaymentPaysNothing() {
    var call = ask("abcd");

    assertThat(outcome(gateway, paid(call, receipt(call, PRICE), CLIENT)))
        .isEqualTo("400 payment-request-mismatch");
  }

  @Test
  void aPreimageIsOfNoUseToAnotherKeyOrRequest() {
    var call = ask("abcd").put("maxTokens", 1);
    var proof = pay(call);
    var own = withReceipt(call, proof, 2, CLIENT);

    assertThat(outcome(gateway.post("/infer", signed(own, CLIENT))))
        .isEqualTo("400 payment-request-mismatch");
    assertThat(outcome(gateway, own.deepCopy().put("maxTokens", 16)))
        .isEqualTo("400 payment-request-mismatch");
    assertThat(outcome(gateway, own)).isEqualTo("200");
  }

  @Test
  void anInvoiceOfTheSameLndForSomethingElsePaysNothingEvenWithOurMemo() {
    var call = ask("abcd");
    var ours = simnet.payer().call("/v1/payreq/" + invoice(paymentRequest(call)), null);
    var other =
        simnet
            .provider()
            .call("/v1/invoices", Map.of("value", PRICE, "memo", ours.path("description")));

    var proof = simnet.payer().pay(other.path("payment_request").asText());

    assertThat(outcome(gateway, withReceipt(call, proof, PRICE, CLIENT)))
        .isEqualTo("400 payment-request-mismatch");
  }

  @Test
  void aKeysendPaysOnceAndOnlyForTheKeyThatItNames() {
    var call = ask("abcd");
    var proof = keysend(call, PRICE);

    assertThat(outcome(gateway, withReceipt(call, proof, PRICE, ROUTER)))
        .isEqualTo("400 payment-request-mismatch");
    assertThat(outcome(gateway, withReceipt(call, proof, PRICE, CLIENT))).isEqualTo("200");
    assertThat(outcome(gateway, withReceipt(call, proof, PRICE, CLIENT)))
        .isEqualTo("400 payment-receipt-reused");
  }

  @Test
  void aKeysendBelowThePricePaysNothingWhateverItsReceiptSays() {
    var call = ask("abcd");
    var proof = keysend(call, PRICE - 1);

    for (long claimed : List.of(PRICE - 1, PRICE)) {
      assertThat(outcome(gateway, withReceipt(call, proof, claimed, CLIENT)))
          .isEqualTo("400 payment-amount-invalid");
    }
  }

  @Test
  void bitcoinIsAnnouncedAndReceivedButNeverEntersTheLedger() {
    var call = ask("abcd");
    var proof = pay(call);

    var answer = gateway.post("/infer", signed(withReceipt(call, proof, PRICE, CLIENT)));

    assertThat(json(gateway.get("/status").body()).at("/capabilities/0/pricing/outputRate"))
        .hasToString("1.5");
    var metering = json(answer.body()).at("/metering/payload");
    assertThat(metering.path("costMsat").asLong())
        .isEqualTo(metering.path("outputTokens").asLong() * 1_500_000);
    assertThat(
            number(
                "select satoshis from gateway_receipt where payment_hash = x'%s'"
                    .formatted(proof.hash())))
        .isEqualTo(PRICE);
    assertThat(number("select count(*) from entry")).isZero();
  }

  @Test
  void invoicesAreLimitedForEachKeyAndInAllButPaidCallsAreNot() {
    var call = ask("abcd");
    var paid = withReceipt(call, pay(call), PRICE, CLIENT);
    for (var limit : List.of("invoicesPerKey", "invoicesPerMinute")) {
      try (var strict = gateway(Map.of("payment.lightning." + limit, "1"))) {
        // Each new minute allows one more.
        assertThat(IntStream.range(0, 5).mapToObj(i -> outcome(strict, ask("abcd"))))
            .containsOnly("402 payment-required", "429 rate-limited");
        assertThat(outcome(strict, paid)).isIn("200", "400 payment-receipt-reused");
      }
    }
  }

  @Test
  void whileLndIsDownNothingIsAnsweredAndNoPaymentIsLost() {
    var call = ask("abcd");
    var paid = withReceipt(call, pay(call), PRICE, CLIENT);
    simnet.provider().close();
    try {
      assertThat(outcome(gateway, ask("abcd"))).isEqualTo("503 payment-unavailable");
      assertThat(outcome(gateway, paid)).isEqualTo("503 payment-unavailable");
    } finally {
      simnet.provider().start();
      simnet.awaitChannel();
    }

    assertThat(outcome(gateway, paid)).isEqualTo("200");
  }

  @Test
  void anotherLndsCertificateOrMacaroonGetsNoInvoice() {
    for (var wrong :
        Map.of(
                "payment.lightning.certificateFile", simnet.payer().certificate(),
                "payment.lightning.macaroonFile", simnet.payer().macaroon("invoice"))
            .entrySet()) {
      try (var misconfigured = gateway(Map.of(wrong.getKey(), wrong.getValue().toString()))) {
        assertThat(outcome(misconfigured, ask("abcd"))).isEqualTo("503 payment-unavailable");
      }
    }
  }

  private static PlayGateway gateway(Map<String, String> more) {
    var lnd = simnet.provider();
    var settings =
        PlayGateway.mock(
            Map.of(
                "router.anybody", "true",
                "payment.required", "true",
                "payment.verifyTimeout", "1m",
                "payment.lightning.url", lnd.url(),
                "payment.lightning.macaroonFile", lnd.macaroon("invoice").toString(),
                "payment.lightning.certificateFile", lnd.certificate().toString(),
                "payment.lightning.bsvPerBtc", "1000"));
    settings.putAll(more);
    return PlayGateway.start(mysql.settings(), NODE, settings);
  }

  private static JsonNode paymentRequest(ObjectNode call) {
    return json(gateway.post("/infer", signed(call)).body()).at("/payment/payload");
  }

  private static String invoice(JsonNode paymentRequest) {
    return paymentRequest.path("invoice").asText();
  }

  private static Proof pay(ObjectNode call) {
    return simnet.payer().pay(invoice(paymentRequest(call)));
  }

  private static Proof keysend(ObjectNode call, long satoshis) {
    var message = "node-1 " + CLIENT.publicKey().text() + " " + call.path("requestId").asText();
    return simnet.payer().keysend(simnet.provider(), satoshis, message);
  }

  private static ObjectNode withReceipt(
      ObjectNode call, Proof proof, long satoshis, EnvelopePrivateKey signer) {
    var receipt =
        receipt(call, satoshis).put("paymentHash", proof.hash()).put("preimage", proof.preimage());
    return paid(call, receipt, signer);
  }

  private static String outcome(PlayGateway at, ObjectNode call) {
    return outcome(at.post("/infer", signed(call)));
  }

  private static String outcome(HttpResponse<String> answer) {
    return (answer.statusCode() + " " + json(answer.body()).path("error").asText()).strip();
  }

  private static long number(String query) {
    return mysql
        .ledger()
        .database()
        .<Long, RuntimeException>read(handle -> handle.createQuery(query).mapTo(Long.class).one());
  }
}
