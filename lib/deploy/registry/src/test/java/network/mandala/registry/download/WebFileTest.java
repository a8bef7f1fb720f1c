package network.mandala.registry.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebFileTest {

  @ParameterizedTest
  @CsvSource({
    "https://a.example/b/c.gguf?token=secret, a.example/b/c.gguf, c.gguf",
    "https://a.example:8443/b/blob/c.onnx, a.example:8443/b/blob/c.onnx, c.onnx",
    "https://huggingface.co/o/m/blob/main/q/m.gguf, huggingface.co/o/m/resolve/main/q/m.gguf,"
        + " m.gguf",
    "https://huggingface.co/o/m/resolve/main/onnx/x.onnx,"
        + " huggingface.co/o/m/resolve/main/onnx/x.onnx, m",
  })
  void isReadAndToldWithoutItsQuery(String text, String told, String model) {
    var file = WebFile.parse(text);

    assertThat(file).hasToString(told);
    assertThat(file.modelName()).isEqualTo(model);
  }

  @Test
  void filesBesideItAreAskedForWithItsQuery() {
    var file = WebFile.parse("https://a.example/b/onnx/c.onnx?token=secret");

    assertThat(file.beside("tokenizer.json").address())
        .hasToString("https://a.example/b/onnx/tokenizer.json?token=secret");
    assertThat(file.beside("../1_Pooling/config.json").address())
        .hasToString("https://a.example/b/1_Pooling/config.json?token=secret");
  }

  @ParameterizedTest
  @CsvSource({
    "http://a.example/b, must begin with https",
    "https:///b, must begin with https",
    "https://me:secret@a.example/b, no user name",
    "https://a.example/, must name a file",
    "https://a.example, must name a file",
    "https://a.example/b c, not a URL",
  })
  void whatIsNoSafeAddressIsRefused(String text, String why) {
    assertThatThrownBy(() -> WebFile.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why)
        .hasMessageNotContaining("secret");
  }
}
