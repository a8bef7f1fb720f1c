package network.mandala.gateway.payment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LightningSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          url: "https://lnd:8080"                                         | bsvPerBtc: is needed
          url: "https://lnd:8080", bsvPerBtc: 1                           | needs payment.lightning.macaroonFile
          url: "http://lnd:8080", macaroonFile: m, certificateFile: c     | must have the form https://HOST:PORT
          url: "https://lnd:8080", macaroonFile: none, certificateFile: c | none cannot be read
          bsvPerBtc: 0.5                                                  | payment.lightning.bsvPerBtc: must be
          """)
  void aWrongSettingIsNamed(String settings, String problem) {
    var in = new ConfigReader("payment: {lightning: {" + settings + "}}", Map.of());

    LightningSettings.read(in);

    assertThatThrownBy(in::failIfAnyProblem).hasMessageContaining(problem);
  }
}
