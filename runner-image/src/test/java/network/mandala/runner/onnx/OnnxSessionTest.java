package network.mandala.runner.onnx;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import network.mandala.llama.ModelLoadException;
import org.junit.jupiter.api.Test;

class OnnxSessionTest {
  @Test
  void aGpuThatCannotBeUsedIsAnErrorInsteadOfAFallback() {
    assertThatThrownBy(() -> OnnxSession.load(Path.of("unread.onnx"), null, Pooling.FIRST, 1, 1))
        .isInstanceOf(ModelLoadException.class)
        .hasMessageContaining("images.runnerCuda");
  }
}
