package network.mandala.cli.payment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import network.mandala.accounting.money.Address;
import network.mandala.fixtures.StubServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The refusals have the forms of BSV Desktop, in electron/httpServer.ts and onWalletReady.ts. */
class LocalWalletTest {
  private static final Address ADDRESS = Address.parse("1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          getNetwork   | 503 | {"status": "error", "code": "WALLET_LOCKED", "description": "It is locked"} | It is locked
          getNetwork   | 500 | {"error": "Error: Request timeout"}                                         | Error: Request timeout
          getNetwork   | 503 | {"message": "", "error": true}                                              | it did not say why
          createAction | 400 | {"message": "Insufficient funds"}                                           | Insufficient funds
          createAction | 503 | {"code": "WALLET_BRIDGE_UNAVAILABLE", "description": "window closed"}       | window closed. Look at its history before you pay again
          """)
  void aRefusalHasTheWalletsReasonAndWarnsIfItMayHavePaid(
      String call, int status, String body, String said) {
    try (var wallet = StubServer.start()) {
      wallet.on("/", exchange -> StubServer.respond(exchange, 200, "{\"network\": \"mainnet\"}"));
      wallet.on("/" + call, exchange -> StubServer.respond(exchange, status, body));

      assertThatThrownBy(() -> new LocalWallet(URI.create(wallet.url())).pay(ADDRESS, 1000))
          .hasMessage("the wallet refused (%d): %s", status, said);
    }
  }
}
