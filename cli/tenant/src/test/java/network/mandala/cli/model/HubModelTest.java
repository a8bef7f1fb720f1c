package network.mandala.cli.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HubModelTest {
  private static final HubModel MODEL = HubModel.parse("hf://owner/Chat-1.5B");

  @ParameterizedTest
  @ValueSource(strings = {"", "chat", "a/b/c", "../a", "a/..", "a/b?c", "https://a/b"})
  void aMalformedNameIsRefusedWithAnExample(String name) {
    assertThatThrownBy(() -> HubModel.parse(name)).hasMessageContaining("write it like hf://");
  }

  @ParameterizedTest
  @CsvSource({
    "a-f16.gguf a-q8_0.gguf a-Q4_K_M.gguf,a-Q4_K_M.gguf",
    "mmproj-q8_0.gguf a.gguf model.safetensors,a.gguf",
    "model.safetensors tokenizer.json,model.safetensors"
  })
  void theUsualQuantizationIsChosen(String files, String chosen) {
    assertThat(MODEL.choose(List.of(files.split(" ")))).isEqualTo(chosen);
  }

  @ParameterizedTest
  @CsvSource({"a.gguf b.gguf,several GGUF files", "a-00001-of-00002.gguf,no whole GGUF file"})
  void aRepositoryWithoutAClearChoiceIsRefused(String files, String reason) {
    assertThatThrownBy(() -> MODEL.choose(List.of(files.split(" "))))
        .hasMessageContainingAll("owner/Chat-1.5B", reason);
  }
}
