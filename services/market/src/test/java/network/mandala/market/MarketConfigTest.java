package network.mandala.market;

import static network.mandala.market.policy.ARequest.CUSTOMER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.runtime.config.ConfigKey;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarketConfigTest {

  /** The chart's tests keep it current. */
  private static final Path FILE = Path.of("src", "test", "resources", "chart", "market.yaml");

  @Test
  void everyKeyThatWasOfferedIsStillRead() throws IOException {
    var offered = Files.readAllLines(Path.of("src/test/resources/compatibility/configuration.txt"));
    var reader = new ConfigReader("", Map.of());

    MarketConfig.read(reader);

    assertThat(offered).isNotEmpty();
    assertThat(reader.keys()).extracting(ConfigKey::name).containsAll(offered);
  }

  @Test
  void readsWhatTheChartWrites() throws IOException {
    var config = ConfigReader.load(FILE, Map.of(), MarketConfig::read);

    assertThat(config.provider().name()).isEqualTo("a.example");
    assertThat(config.provider().gpus()).containsExactly("nvidia.com/gpu");
    assertThat(config.provider().announcesCapacity()).isTrue();
    assertThat(config.peering().bootstrapPeers()).containsExactly("/dns4/peer.example/tcp/4001");
    assertThat(config.policy().minPriceSatoshis()).isEqualTo(1_000_000);
    assertThat(config.policy().projects()).containsExactly("acme", "network");
  }

  @Test
  void aPayerIsNamedByItsPeerIdOrItsPublicKey() throws IOException {
    for (var name : new String[] {CUSTOMER.text(), CUSTOMER.publicKey().orElseThrow().hex()}) {
      var environment = Map.of("MANDALA_CONFIG_POLICY_PAYERS", "{%s: acme}".formatted(name));

      assertThat(ConfigReader.load(FILE, environment, MarketConfig::read).policy().payers())
          .isEqualTo(Map.of(CUSTOMER, "acme"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "POLICY_PAYERS, '{alice: acme}', 'policy.payers: the payer of project acme is neither'",
    "NAME, 'two words', 'name: must be'"
  })
  void namesWhatIsWrong(String variable, String value, String message) {
    assertThatThrownBy(
            () ->
                ConfigReader.load(
                    FILE, Map.of("MANDALA_CONFIG_" + variable, value), MarketConfig::read))
        .hasMessageContaining(message);
  }
}
