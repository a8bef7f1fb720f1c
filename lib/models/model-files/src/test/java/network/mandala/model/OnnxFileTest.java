package network.mandala.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import network.mandala.model.OnnxFile.Answer;
import org.junit.jupiter.api.Test;

class OnnxFileTest {
  private static OnnxBytes graph() {
    return new OnnxBytes()
        .text(2, "main_graph")
        .tensor("bert.embeddings.word_embeddings.weight", 30, 4)
        .tensor("bert.embeddings.position_embeddings.weight", 18, 4)
        .input("input_ids")
        .input("attention_mask");
  }

  @Test
  void tellsWhatTheFileSaysOfItsModel() throws IOException {
    var bytes = OnnxBytes.model(graph().output("last_hidden_state", 0, 0, 4));

    assertThat(read(bytes))
        .isEqualTo(
            new OnnxFile(
                List.of("input_ids", "attention_mask"),
                Answer.VECTORS_OF_TOKENS,
                4,
                48 * 4,
                "INT8",
                16,
                30,
                bytes.length));
  }

  @Test
  void takesTheVectorOfTheTextWhereTheModelMakesOne() throws IOException {
    var graph = graph().output("last_hidden_state", 0, 0, 4).output("sentence_embedding", 0, 8);

    var model = read(OnnxBytes.model(graph));

    assertThat(model.answer()).isEqualTo(Answer.VECTOR);
    assertThat(model.width()).isEqualTo(8);
  }

  @Test
  void refusesWhatDoesSomethingElse() {
    assertRefused(graph().output("logits", 0, 0, 30), "outputs are logits");
    assertRefused(graph().output("audio", 0), "outputs are audio");
    assertRefused(graph().input("past_key_values.0"), "inputs are input_ids, attention_mask, past");
    assertRefused(new OnnxBytes().input("input_ids"), "contains no model");
    var elsewhere = new OnnxBytes().number(1, 4).text(8, "a").number(14, 1);
    assertRefused(new OnnxBytes().message(5, elsewhere), "in an external file");
  }

  private static void assertRefused(OnnxBytes graph, String why) {
    assertThatThrownBy(() -> read(OnnxBytes.model(graph)))
        .isInstanceOf(InvalidModel.class)
        .hasMessageContaining(why);
  }

  @Test
  void refusesAFileThatWasCutAnywhere() {
    var whole = OnnxBytes.model(graph().output("last_hidden_state", 0, 0, 4));

    for (int length = 0; length < whole.length; length++) {
      var cut = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> read(cut))
          .as("the first %d bytes", length)
          .isInstanceOf(InvalidModel.class);
    }
  }

  @Test
  void readsOrRefusesWhateverBytesAreDamaged() throws IOException {
    var whole = OnnxBytes.model(graph().output("last_hidden_state", 0, 0, 4));
    var random = new Random(7);

    for (int round = 0; round < 20_000; round++) {
      var damaged = whole.clone();
      for (int i = 0; i < 3; i++) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      }
      try {
        assertThat(read(damaged).parameters()).isPositive();
      } catch (InvalidModel refused) {
        assertThat(refused).message().isNotBlank();
      }
    }
  }

  @Test
  void refusesWhatIsSomethingElse() {
    assertThatThrownBy(() -> read("GGUF and so on".getBytes(StandardCharsets.UTF_8)))
        .hasMessage("this is not an ONNX file");
  }

  private static OnnxFile read(byte[] bytes) throws IOException {
    return OnnxFile.read(new ByteArrayInputStream(bytes), bytes.length);
  }
}
