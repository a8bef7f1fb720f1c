package network.mandala.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BigramModelTest {
  @TempDir Path folder;

  @Test
  void makesTheSameSmallModelEachTime() throws IOException {
    var first = folder.resolve("first.gguf");
    var second = folder.resolve("second.gguf");

    BigramModel.write(first);
    BigramModel.write(second);

    assertThat(first).hasSameBinaryContentAs(second);
    assertThat(Files.size(first)).isLessThan(2 << 20);
    var model = ModelFile.read(first);
    assertThat(model.architecture()).isEqualTo("llama");
    assertThat(model.quantization()).isEqualTo("Q8_0");
    assertThat(model.contextWindow()).isEqualTo(4096);
  }

  @Test
  void learnsWhatFollowsAWordInEitherCase() {
    var transitions = Transitions.learn("The cat sleeps. A dog sees the cat.\nThe dog sleeps.");

    assertThat(transitions.following().get("the")).isEqualTo(Map.of("cat", 2, "dog", 1));
    assertThat(transitions.following().get("sleeps")).isEqualTo(Map.of(".", 2));
    assertThat(transitions.following().get(".")).isEqualTo(Map.of("A", 1, Transitions.END, 2));
  }
}
