package network.mandala.runner.onnx;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import network.mandala.http.Json;
import network.mandala.llama.ModelLoadException;

/** Reads a Hugging Face tokenizer.json. */
final class TokenizerFile {
  private static final int DEFAULT_MAX_WORD_LENGTH = 100;

  private final JsonNode json;

  private TokenizerFile(JsonNode json) {
    this.json = json;
  }

  /**
   * @throws ModelLoadException if it is invalid or unsupported
   */
  static Tokenizer read(Path file) {
    JsonNode json;
    try {
      json = Json.PLAIN.readTree(file.toFile());
    } catch (IOException e) {
      throw invalid("is missing or invalid; push the model again with its tokenizer");
    }
    return new TokenizerFile(json).tokenizer();
  }

  private Tokenizer tokenizer() {
    var model = json.path("model");
    if (!model.path("continuing_subword_prefix").isTextual() || !model.path("vocab").isObject()) {
      throw notRead("uses the algorithm " + model.path("type").asText("other rules"));
    }
    require("normalizer", "BertNormalizer");
    require("pre_tokenizer", "BertPreTokenizer");
    var form = json.path("normalizer");
    boolean lower = form.path("lowercase").asBoolean(true);
    var text =
        new BertText(
            form.path("clean_text").asBoolean(true),
            form.path("handle_chinese_chars").asBoolean(true),
            form.path("strip_accents").asBoolean(lower),
            lower);
    var numbers = new HashMap<String, Integer>();
    model
        .path("vocab")
        .properties()
        .forEach(token -> numbers.put(token.getKey(), (int) id(token.getValue())));
    var unknown = numbers.get(model.path("unk_token").asText());
    if (unknown == null) {
      throw invalid("has no token for unknown words");
    }
    var ends = json.path("post_processor");
    return new Tokenizer(
        text,
        new WordPieces(
            numbers,
            model.path("continuing_subword_prefix").asText(),
            unknown,
            model.path("max_input_chars_per_word").asInt(DEFAULT_MAX_WORD_LENGTH)),
        named(token -> !token.path("normalized").asBoolean(), name -> name),
        named(token -> token.path("normalized").asBoolean(), text::normal),
        1 + numbers.values().stream().mapToInt(Integer::intValue).max().orElse(0),
        end(ends, true),
        end(ends, false));
  }

  private static long id(JsonNode value) {
    if (!value.isInt() || value.intValue() < 0) {
      throw invalid("has a token whose ID is not a whole number from 0");
    }
    return value.intValue();
  }

  private void require(String part, String type) {
    var is = json.path(part).path("type").asText("nothing");
    if (!is.equals(type)) {
      throw notRead("has the %s %s".formatted(part, is));
    }
  }

  private Tokenizer.Named named(Predicate<JsonNode> which, UnaryOperator<String> form) {
    Map<String, Long> numbers =
        StreamSupport.stream(json.path("added_tokens").spliterator(), false)
            .filter(which)
            .collect(
                Collectors.toMap(
                    token -> form.apply(token.path("content").asText()),
                    token -> id(token.path("id")),
                    (one, other) -> one));
    numbers.remove("");
    var longestFirst =
        numbers.keySet().stream()
            .sorted(Comparator.comparing(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    // An empty pattern would match everywhere, so use one that never matches.
    return new Tokenizer.Named(Pattern.compile(numbers.isEmpty() ? "(?!)" : longestFirst), numbers);
  }

  /** The special tokens before or after a text, given as a template or as a pair. */
  private static List<Long> end(JsonNode ends, boolean first) {
    var pair = ends.path(first ? "cls" : "sep");
    if (pair.isArray()) {
      return List.of(id(pair.path(1)));
    }
    var tokens = new ArrayList<Long>();
    boolean before = true;
    for (var part : ends.path("single")) {
      if (part.has("Sequence")) {
        before = false;
      } else if (before == first) {
        var name = part.path("SpecialToken").path("id").asText();
        ends.path("special_tokens").path(name).path("ids").forEach(id -> tokens.add(id(id)));
      }
    }
    return List.copyOf(tokens);
  }

  private static ModelLoadException notRead(String what) {
    return invalid(
        what
            + "; only BERT-style (WordPiece) tokenizers are supported. Use a GGUF file of the model with backend llama_cpp");
  }

  private static ModelLoadException invalid(String what) {
    return new ModelLoadException("ModelInvalid", "the model's tokenizer.json " + what);
  }
}
