package network.mandala.cli.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.crds.runner.Backend;
import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelFilesTest {
  @TempDir Path folder;

  @Test
  void aFolderOfAModelHubIsTakenAsItIs() throws IOException {
    var model = file("minilm/onnx/model_quantized.onnx");
    var tokenizer = file("minilm/tokenizer.json");
    var config = file("minilm/config.json");
    var pooling = file("minilm/1_Pooling/config.json");

    var found = ModelFiles.find(folder.resolve("minilm"), null);

    assertThat(found.backend()).isEqualTo(Backend.ONNX);
    assertThat(found.named()).hasFileName("minilm");
    assertThat(found.files().firstEntry().getValue()).isEqualTo(model);
    assertThat(found.files())
        .containsOnlyKeys("model.onnx", "tokenizer.json", "pooling.json", "config.json")
        .containsEntry("tokenizer.json", tokenizer)
        .containsEntry("pooling.json", pooling)
        .containsEntry("config.json", config);
    assertThat(ModelFiles.find(model, null)).isEqualTo(found);
  }

  @Test
  void theTokenizerMayBeElsewhere() throws IOException {
    var model = file("a/some.onnx");
    var tokenizer = file("b/words.json");

    assertThat(ModelFiles.find(model, tokenizer).files())
        .containsEntry("model.onnx", model)
        .containsEntry("tokenizer.json", tokenizer);
    assertRefused(model, "no tokenizer.json beside");
  }

  @Test
  void aGgufFileNeedsNoOther() throws IOException {
    var model = file("tiny.gguf");

    var found = ModelFiles.find(folder, null);

    assertThat(found.backend()).isEqualTo(Backend.LLAMA_CPP);
    assertThat(found.files()).containsOnlyKeys("model.gguf").containsValue(model);
  }

  @Test
  void nothingIsChosenAmongSeveral() throws IOException {
    assertRefused(folder, "no GGUF or ONNX file in");
    file("onnx/model.onnx");
    file("onnx/model_quantized.onnx");
    assertRefused(folder, "has several models: name one of");
    assertRefused(folder.resolve("none.onnx"), "there is no file");
  }

  private static void assertRefused(Path given, String why) {
    assertThatThrownBy(() -> ModelFiles.find(given, null))
        .isInstanceOf(Failure.class)
        .hasMessageContaining(why);
  }

  private Path file(String name) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, name);
  }
}
