package network.mandala.cli.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.model.SafetensorsModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafetensorsFilesTest {
  @TempDir Path folder;

  @BeforeEach
  void writeModel() throws IOException {
    Files.writeString(folder.resolve("config.json"), "\uFEFF{\"model_type\": \"llama\"}\r\n");
    Files.writeString(folder.resolve("tokenizer.json"), "{}");
    weights("model.safetensors", 4);
  }

  @Test
  void codeAndPicklesStayBehind() throws IOException {
    Files.writeString(folder.resolve("modeling.py"), "");
    Files.writeString(folder.resolve("pytorch_model.bin"), "");

    var found = SafetensorsFiles.find(folder);

    assertThat(found.files().keySet())
        .containsExactly("model.safetensors", "config.json", "tokenizer.json");
    assertThat(SafetensorsFiles.find(folder.resolve("model.safetensors"))).isEqualTo(found);
    assertThat(SafetensorsFiles.read(found))
        .isEqualTo(new SafetensorsModel("llama", Files.size(folder.resolve("model.safetensors"))));
  }

  @Test
  void theIndexNamesTheParts() throws IOException {
    weights("a.safetensors", 4);
    weights("b.safetensors", 4);
    Files.writeString(
        folder.resolve("model.safetensors.index.json"),
        "{\"weight_map\": {\"x\": \"b.safetensors\", \"y\": \"a.safetensors\", \"z\": \"b.safetensors\"}}");

    assertThat(SafetensorsFiles.find(folder).files().keySet())
        .containsExactly(
            "a.safetensors",
            "b.safetensors",
            "config.json",
            "tokenizer.json",
            "model.safetensors.index.json");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          model.safetensors.index.json | {"weight_map": {"x": "../a.safetensors"}} | 1 to 500 safetensors files
          model.safetensors.index.json | {"weight_map": {"x": "a.safetensors"}}    | has no a.safetensors
          model.safetensors.index.json | <html>                                    | is not JSON
          model.safetensors            | version https://git-lfs.github.com/spec   | no safetensors header
          model.safetensors            | ''                                        | no safetensors header
          config.json                  | {}                                        | names no model_type
          config.json                  | <html>                                    | is not JSON
          """)
  void aFileThatIsNotWhatItsNameSaysIsRefused(String file, String content, String why)
      throws IOException {
    Files.writeString(folder.resolve(file), content);

    assertRefused(why);
  }

  @Test
  void anUnfinishedDownloadIsRefused() throws IOException {
    weights("model.safetensors", 3);
    assertRefused("cut off");

    Files.delete(folder.resolve("config.json"));
    assertRefused("has no config.json");
  }

  private void assertRefused(String why) {
    assertThatThrownBy(() -> SafetensorsFiles.read(SafetensorsFiles.find(folder)))
        .hasMessageContaining(why);
  }

  /** One tensor of four bytes, of which the file has so many. */
  private void weights(String name, int bytes) throws IOException {
    var header = "{\"w\":{\"dtype\":\"F32\",\"shape\":[1],\"data_offsets\":[0,4]}}".getBytes(UTF_8);
    var file = ByteBuffer.allocate(Long.BYTES + header.length + bytes);
    file.order(ByteOrder.LITTLE_ENDIAN).putLong(header.length).put(header);
    Files.write(folder.resolve(name), file.array());
  }
}
