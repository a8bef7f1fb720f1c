package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.admin.preflight.ChartValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleValuesTest {
  @ParameterizedTest
  @CsvSource({
    "console.enabled=true, 0, https://console.a.example/",
    "console.host=b.example, 8443, https://b.example:8443/",
    "console.enabled=false, 0, ''",
    "bridge.ingress.enabled=false, 0, ''",
    "ledger.enabled=false, 0, ''"
  })
  void theAddressFollowsTheValues(String value, int port, String url) {
    var values = ChartValues.parse(List.of(value));

    assertThat(ConsoleValues.url(values, "https", "a.example", port).orElse("")).isEqualTo(url);
  }

  @Test
  void providerKeysOfTheValuesAreLeftAsTheyAre() {
    var values = ChartValues.parse(List.of("bridge.providerKeys=[]"));

    assertThat(ConsoleValues.providerOf(values, null)).isEmpty();
  }
}
