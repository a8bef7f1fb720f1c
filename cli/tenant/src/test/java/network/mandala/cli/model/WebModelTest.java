package network.mandala.cli.model;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.terminal.Failure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebModelTest {

  @ParameterizedTest
  @CsvSource({
    "https://a.example/?token=secret, a, must name a file",
    "https://a.example/a.gguf, abc, 64 digits",
    "https://127.0.0.1:1/a.gguf?token=secret,, give its SHA-256 with --sha256"
  })
  void whatIsNotKnownToBeOneFileIsRefused(String address, String sha256, String why) {
    assertThatThrownBy(() -> WebModel.find(address, sha256))
        .isInstanceOf(Failure.class)
        .hasMessageContaining(why)
        .hasMessageNotContaining("secret");
  }
}
