package network.mandala.runner.onnx;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import network.mandala.fuzz.Mutations;
import network.mandala.llama.ModelLoadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

class TokenizerFileFuzzTest {
  @TempDir static Path folder;

  static List<String> inputs() {
    return List.of(
"""
{"normalizer": {"type": "BertNormalizer", "lowercase": false, "strip_accents": null},
 "pre_tokenizer": {"type": "BertPreTokenizer"},
 "post_processor": {"type": "RobertaProcessing", "sep": ["</s>", 2], "cls": ["<s>", 0]},
 "added_tokens": [{"id": 3, "content": "<unk>", "normalized": true}],
 "model": {"type": "WordPiece", "unk_token": "<unk>", "continuing_subword_prefix": "##",
           "vocab": {"<s>": 0, "</s>": 2, "<unk>": 3, "a": 4, "##b": 5, "é": 6}}}
""");
  }

  @MethodSource("inputs")
  @FuzzTest
  void isRefusedOrTokenizes(@NotNull String text) throws IOException {
    try {
      var tokenizer = TokenizerFile.read(Files.writeString(folder.resolve("tokenizer.json"), text));
      assertThat(LongStream.of(tokenizer.tokens("<s>ab é?"))).allMatch(id -> id >= 0);
    } catch (ModelLoadException refused) {
      assertThat(refused.getMessage()).isNotBlank();
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::isRefusedOrTokenizes);
  }
}
