package network.mandala.registry.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import network.mandala.registry.Digest;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModelLayerTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 512, 3_000_001})
  void isAnArchiveWithTheFileAlone(int length) throws IOException {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);

    var layer = ModelLayer.of(files("model.gguf", Files.write(folder.resolve("some.gguf"), bytes)));

    var archive = layer.open().readAllBytes();
    assertThat(layer.model()).isEqualTo(Digest.of(bytes));
    assertThat(layer.digest()).isEqualTo(Digest.of(archive));
    assertThat(layer.size()).isEqualTo(archive.length).isEqualTo(archive.length / 512 * 512);
    try (var tar = new TarArchiveInputStream(layer.open())) {
      assertThat(tar.getNextEntry().getName()).isEqualTo("models/model.gguf");
      assertThat(tar.readAllBytes()).isEqualTo(bytes);
      assertThat(tar.getNextEntry()).isNull();
    }
  }

  @Test
  void hasTheFilesBesideTheModelToo() throws IOException {
    var files = files("model.onnx", Files.writeString(folder.resolve("a"), "a model"));
    files.put("tokenizer.json", Files.writeString(folder.resolve("b"), "{}"));

    var layer = ModelLayer.of(files);

    assertThat(layer.model()).isEqualTo(Digest.of("a model".getBytes(StandardCharsets.UTF_8)));
    assertThat(layer.digest()).isEqualTo(Digest.of(layer.open().readAllBytes()));
    try (var tar = new TarArchiveInputStream(layer.open())) {
      assertThat(tar.getNextEntry().getName()).isEqualTo("models/model.onnx");
      assertThat(tar.getNextEntry().getName()).isEqualTo("models/tokenizer.json");
      assertThat(tar.readAllBytes()).isEqualTo("{}".getBytes(StandardCharsets.UTF_8));
      assertThat(tar.getNextEntry()).isNull();
    }
  }

  private static SequencedMap<String, Path> files(String name, Path file) {
    return new LinkedHashMap<>(Map.of(name, file));
  }
}
