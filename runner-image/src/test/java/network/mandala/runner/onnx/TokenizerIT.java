package network.mandala.runner.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.llama.ModelLoadException;
import network.mandala.runner.MiniLm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenizerIT {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String SMALL =
      """
      {"normalizer": {"type": "BertNormalizer", "lowercase": false, "strip_accents": null},
       "pre_tokenizer": {"type": "BertPreTokenizer"},
       "post_processor": {"type": "RobertaProcessing", "sep": ["</s>", 2], "cls": ["<s>", 0]},
       "added_tokens": [{"id": 3, "content": "<unk>", "normalized": true}],
       "model": {"type": "WordPiece", "unk_token": "<unk>", "continuing_subword_prefix": "##",
                 "vocab": {"<s>": 0, "</s>": 2, "<unk>": 3, "a": 4, "##b": 5, "é": 6}}}
      """;

  @TempDir Path folder;

  /** The numbers are those of the library that the model was trained with: tokenizers 0.23.3. */
  @Test
  void readsTextsAsTheModelWasTaughtTo() throws IOException {
    var tokenizer = TokenizerFile.read(MiniLm.folder().resolve("tokenizer.json"));

    try (var lines = getClass().getResourceAsStream("/tokens.jsonl")) {
      for (var line : new String(lines.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        var known = JSON.readTree(line);
        assertThat(tokenizer.tokens(known.path("text").textValue()))
            .as(line)
            .isEqualTo(JSON.convertValue(known.path("tokens"), long[].class));
      }
    }
  }

  @Test
  void doesWhatItsFileSays() throws IOException {
    var tokenizer = read(SMALL);

    assertThat(tokenizer.tokens("ab é<unk>a A")).containsExactly(0, 4, 5, 6, 3, 4, 3, 2);
    assertThat(tokenizer.size()).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "BertNormalizer | Precompiled | has the normalizer Precompiled; only BERT-style",
        "BertPreTokenizer | ByteLevel | has the pre_tokenizer ByteLevel; only BERT-style",
        "continuing_subword_prefix | merges | uses the algorithm WordPiece; only",
        "<s> | <s | has no token for unknown words",
        "], | | is missing or invalid"
      })
  void refusesWhatItCannotDo(String part, String other, String why) {
    var changed =
        part.equals("<s>")
            ? SMALL.replace("\"unk_token\": \"<unk>\"", "\"unk_token\": \"?\"")
            : SMALL.replace(part, other == null ? "" : other);

    assertThatThrownBy(() -> read(changed))
        .isInstanceOf(ModelLoadException.class)
        .hasMessageContaining(why);
  }

  private Tokenizer read(String json) throws IOException {
    return TokenizerFile.read(Files.writeString(folder.resolve("tokenizer.json"), json));
  }
}
