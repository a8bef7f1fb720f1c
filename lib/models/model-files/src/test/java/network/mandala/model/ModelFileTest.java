package network.mandala.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ModelFileTest {
  @TempDir Path folder;

  @Test
  void tellsWhatTheHeaderSays() throws IOException {
    var file =
        written(
            model ->
                model
                    .put("general.architecture", "qwen3")
                    .put("general.file_type", FileType.Q4_K_M.id)
                    .put("qwen3.context_length", 40960)
                    .put("qwen3.block_count", 28)
                    .put("qwen3.embedding_length", 2048)
                    .put("qwen3.attention.head_count", 16)
                    .put("qwen3.attention.head_count_kv", 8)
                    .matrix("a", new float[3][64])
                    .vector("b", new float[5]));

    assertThat(ModelFile.read(file))
        .isEqualTo(
            new ModelFile(
                "qwen3",
                3 * 64 + 5,
                "Q4_K_M",
                40960,
                false,
                28 * 8 * 2 * 128 * 2,
                Files.size(file)));
  }

  @Test
  void takesTheMostFrequentTypeWhereTheFileNamesNone() throws IOException {
    var file =
        written(
            model ->
                model
                    .put("general.architecture", "bert")
                    .put("bert.pooling_type", 1)
                    .vector("a", new float[5])
                    .matrix("b", new float[1][32]));

    var model = ModelFile.read(file);

    assertThat(model.quantization()).isEqualTo("Q8_0");
    assertThat(model.embeds()).isTrue();
    assertThat(model.contextWindow()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "general.type, adapter, 'the file holds a part of a model (adapter), not a model'",
    "general.architecture, clip, 'the file holds a part of a model (clip), not a model'",
    "general.architecture, LLaMA?, the file does not name its architecture"
  })
  void refusesWhatIsNoWholeModel(String key, String value, String why) throws IOException {
    var file = written(model -> model.put(key, value).vector("a", new float[1]));

    assertThatThrownBy(() -> ModelFile.read(file)).isInstanceOf(InvalidModel.class).hasMessage(why);
  }

  /** llama-gguf-split writes 16 bits. */
  @ParameterizedTest
  @EnumSource(names = {"UINT8", "INT8", "UINT16", "INT16", "UINT32", "INT32", "UINT64", "INT64"})
  void refusesOneOfSeveralParts(ValueType type) throws IOException {
    var file =
        written(
            model ->
                model
                    .put("general.architecture", "llama")
                    .put("split.count", type, 3)
                    .vector("a", new float[1]));

    assertThatThrownBy(() -> ModelFile.read(file)).hasMessageContaining("one of 3 parts");
  }

  @ParameterizedTest
  @CsvSource({"UINT8, 200, 200", "UINT16, 40000, 40000", "INT16, 32000, 32000"})
  void readsSmallNumbersWithTheirSign(ValueType type, long value, int contextWindow)
      throws IOException {
    var file =
        written(
            model ->
                model
                    .put("general.architecture", "llama")
                    .put("llama.context_length", type, value)
                    .vector("a", new float[1]));

    assertThat(ModelFile.read(file).contextWindow()).isEqualTo(contextWindow);
  }

  @Test
  void refusesAFileThatWasCutAnywhere() throws IOException {
    var file =
        written(model -> model.put("general.architecture", "llama").matrix("a", new float[3][32]));
    var whole = Files.readAllBytes(file);

    for (int length = 0; length < whole.length; length++) {
      var cut = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> ModelFile.read(new ByteArrayInputStream(cut), cut.length))
          .as("the first %d bytes", length)
          .isInstanceOf(InvalidModel.class);
    }
  }

  @Test
  void refusesWhatIsSomethingElse() {
    var page = "<!doctype html><title>Sign in</title>".getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> ModelFile.read(new ByteArrayInputStream(page), page.length))
        .hasMessageStartingWith("this is not a GGUF file. Download one")
        .hasMessageContaining("convert_hf_to_gguf.py");
  }

  private Path written(Consumer<GgufWriter> content) throws IOException {
    var writer = new GgufWriter();
    content.accept(writer);
    var file = folder.resolve("model.gguf");
    writer.write(file);
    return file;
  }
}
