package network.mandala.wallet.deposit;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.accounting.money.Network;
import network.mandala.identity.bsv.WalletKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DepositKeysTest {
  /** The addresses are from the published SDK, by the manual's recipe. They must never change. */
  @ParameterizedTest
  @CsvSource({
    "MAIN, 19m6WzUE1hYXSZaeg6zsfYeiwh6af3D5P2",
    "TEST, mpH3p3ZCpiynDg4GPfyFVTs3oghHZSq5sG"
  })
  void anAddressFollowsFromKeyAndProjectAlone(Network network, String address) {
    var keys = DepositKeys.of(WalletKey.parse("11".repeat(32)));

    assertThat(keys.address("4040d827a0bcb8311e0f45b26485be5a", network)).isEqualTo(address);
  }
}
