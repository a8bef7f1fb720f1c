package network.mandala.cli.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import network.mandala.terminal.Failure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelNameTest {
  @ParameterizedTest
  @CsvSource({
    "tiny.gguf, tiny",
    "/models/Llama-3.2 1B.Q4_K_M.gguf, llama-3.2-1b.q4-k-m",
    "some/_a__b_.GGUF, a-b",
    "phi, phi"
  })
  void isMadeOfTheNameOfTheFile(Path file, String name) {
    assertThat(ModelName.of(file)).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "A", "a b", "a/b", "../a", "source", "frontend"})
  void whatARegistryOrAnAgentHasOtherUsesForIsRefused(String name) {
    assertThatThrownBy(() -> ModelName.require(name))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("--name");
  }
}
