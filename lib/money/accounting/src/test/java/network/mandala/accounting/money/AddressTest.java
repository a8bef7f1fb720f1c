package network.mandala.accounting.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTest {
  @ParameterizedTest
  @CsvSource({
    "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH, MAIN, 751e76e8199196d454941c45d1b3a323f1433bd6",
    "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r, TEST, 751e76e8199196d454941c45d1b3a323f1433bd6",
    "1111111111111111111114oLvT2,        MAIN, 0000000000000000000000000000000000000000",
  })
  void hasANetworkAndAScript(String text, Network network, String hash) {
    var address = Address.parse(text);

    assertThat(address.network()).isEqualTo(network);
    assertThat(HexFormat.of().formatHex(address.lockingScript()))
        .isEqualTo("76a914" + hash + "88ac");
  }

  @ParameterizedTest
  @CsvSource({
    "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMJ,                   checksum",
    "3J98t1WpEZ73CNmQviecrnyiWrnqRhWNLy,                   not a P2PKH address",
    "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4,           not a BSV address",
    "11BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH,                  not a BSV address",
    "KwDiBf89QgGbjEhKnhXJuH7LrciVrZi3qYjgd9M7rFU73sVHnoWn, not a BSV address",
    "'',                                                   not a BSV address",
  })
  void anythingElseIsRefused(String text, String why) {
    assertThatThrownBy(() -> Address.parse(text)).hasMessageContaining(why);
  }
}
