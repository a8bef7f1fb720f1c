package network.mandala.bridge.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.bridge.testing.NodeProgram;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.call.KeyAccount;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.runtime.http.Reply;
import network.mandala.wallet.payment.Verifier;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The published client calls an agent with a price. */
class AuthFetchCallsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private NodeProgram client;

  @ParameterizedTest
  @CsvSource({"@bsv/sdk, MAIN", "bsv-sdk-1, TEST"})
  void itPaysEachAnsweredCallOnceAndNothingElse(String sdk, Network network) throws IOException {
    assumeTrue(NodeProgram.isAvailable(), "there is no node on this machine");
    var key = CallRig.newId() + CallRig.newId();
    var identity = WalletKey.parse(key).publicKey();
    try (var rig = new CallRig(mysql.ledger(), network, new Verifier.TrustedTest());
        var started = NodeProgram.start("auth-fetch.mjs", sdk, rig.url(), key, "pays")) {
      client = started;
      client.read();

      var first = call(200, 10L);
      assertThat(first.path("body").asText()).isEqualTo("{\"said\":\"hello\"}");
      var receipt = CallReceipt.parse(first.at("/headers/x-bsv-mandala-receipt").asText());
      assertThat(receipt.isSignedBy(List.of(CallRig.RECEIPT_KEY.publicKey()))).isTrue();
      assertThat(rig.callers).containsExactly("key:" + identity.hex());
      assertThat(receipt.body().caller()).isEqualTo("key:" + identity.hex());

      aFailedCallLeavesCreditForTheNext(rig);
      anAgentCannotAskForMoney(rig);

      rig.afterRefusal = () -> rig.price = 30;
      call(200, 10L, 20L);

      var accounts = mysql.ledger().accounts();
      assertThat(accounts.balance(new KeyAccount(identity, network).id()).value()).isZero();
      assertThat(accounts.balance(rig.target.project()).value()).isEqualTo(9 + 9 + 9 + 27);
    }
  }

  private void aFailedCallLeavesCreditForTheNext(CallRig rig) throws IOException {
    rig.agent = () -> Reply.error(500, "broken");
    call(500, 10L);
    call(500);
    rig.agent = () -> new Reply(201, Map.of(), new byte[0]);
    call(201);
  }

  private void anAgentCannotAskForMoney(CallRig rig) throws IOException {
    var demand =
        Map.of(
            "x-bsv-payment-version", "1.0",
            "x-bsv-payment-satoshis-required", "5000",
            "x-bsv-payment-derivation-prefix", "AAAA");
    rig.agent = () -> Reply.error(402, "more").with(demand);
    call(502, 10L);
    rig.agent = () -> Reply.ok("fine").with(demand).with("x-bsv-own", "kept");
    assertThat(call(200).path("headers").toString()).contains("kept").doesNotContain("5000");
  }

  /** Expects a status, after the wallet made exactly these payments. */
  private JsonNode call(int status, Long... paid) throws IOException {
    var payments = new ArrayList<Long>();
    client.write(
        Map.of(
            "id",
            1,
            "method",
            "POST",
            "path",
            "/ask?q=1",
            "headers",
            Map.of("content-type", "application/json"),
            "body",
            "{\"q\":\"hi\"}",
            "timeout",
            90_000));
    var answer = client.read();
    for (; answer.has("event"); answer = client.read()) {
      payments.add(answer.path("satoshis").asLong());
    }
    assertThat(answer.path("status").asInt()).as(answer.toString()).isEqualTo(status);
    assertThat(payments).containsExactly(paid);
    return answer;
  }
}
