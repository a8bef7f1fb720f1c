package network.mandala.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;

/**
 * Generates a tiny bigram model that llama.cpp can run, for tests and demos. The same text gives
 * the same file.
 *
 * <p>It is a transformer whose only layer adds nothing. Embeddings are one-hot, and the output
 * matrix holds the log probabilities of the next word.
 */
public final class BigramModel {
  private static final String TEXT = "hosting.txt";
  private static final int CONTEXT_WINDOW = 4096;
  private static final int HEAD = 32;

  /** The log probability of an unseen pair, too low for any sensible temperature. */
  private static final float NEVER = -30;

  private static final float EPSILON = 1e-6f;

  private BigramModel() {}

  /** Writes a model trained on a built-in text, replacing the file. */
  public static void write(Path file) throws IOException {
    write(file, page());
  }

  /**
   * Writes a model trained on a text.
   *
   * @param text one paragraph per line, a few thousand words at most
   * @throws IllegalArgumentException if it has no words
   */
  public static void write(Path file, String text) throws IOException {
    var transitions = Transitions.learn(text);
    var vocabulary = new Vocabulary(transitions.words());
    var states = transitions.states();
    int width = (states.size() + HEAD - 1) / HEAD * HEAD;
    var columns = new HashMap<String, Integer>();
    states.forEach(state -> columns.put(state, columns.size()));

    // Unknown tokens, such as bytes, are followed by the start of a sentence.
    var embeddings = new float[vocabulary.size()][width];
    int start = columns.get(Transitions.START);
    var columnOf = new int[vocabulary.size()];
    Arrays.fill(columnOf, start);
    for (var word : transitions.words()) {
      columnOf[vocabulary.id(word)] = columns.get(Transitions.state(word));
    }
    for (int token = 0; token < vocabulary.size(); token++) {
      embeddings[token][columnOf[token]] = 1;
    }

    var output = new float[vocabulary.size()][width];
    for (var row : output) {
      Arrays.fill(row, NEVER);
    }
    for (var state : states) {
      int column = columns.get(state);
      transitions
          .logarithms(state)
          .forEach(
              (word, logarithm) -> {
                int token = word.equals(Transitions.END) ? Vocabulary.END : vocabulary.id(word);
                output[token][column] = logarithm;
              });
    }

    var writer = new GgufWriter();
    describe(writer, width, vocabulary);
    writer
        .matrix("token_embd.weight", embeddings)
        // RMS normalization scales a one-hot vector by sqrt(width); undo that.
        .vector("output_norm.weight", filled(width, (float) (1 / Math.sqrt(width))))
        .matrix("output.weight", output)
        .vector("blk.0.attn_norm.weight", filled(width, 1))
        .matrix("blk.0.attn_q.weight", new float[HEAD][width])
        .matrix("blk.0.attn_k.weight", new float[HEAD][width])
        .matrix("blk.0.attn_v.weight", new float[HEAD][width])
        .matrix("blk.0.attn_output.weight", new float[width][HEAD])
        .vector("blk.0.ffn_norm.weight", filled(width, 1))
        .matrix("blk.0.ffn_gate.weight", new float[HEAD][width])
        .matrix("blk.0.ffn_up.weight", new float[HEAD][width])
        .matrix("blk.0.ffn_down.weight", new float[width][HEAD])
        .write(file);
  }

  private static void describe(GgufWriter writer, int width, Vocabulary vocabulary) {
    writer
        .put("general.architecture", "llama")
        .put("general.type", "model")
        .put("general.name", "Mandala tiny")
        .put("general.file_type", FileType.Q8_0.id)
        .put("general.quantization_version", 2)
        .put("llama.context_length", CONTEXT_WINDOW)
        .put("llama.embedding_length", width)
        .put("llama.block_count", 1)
        .put("llama.feed_forward_length", HEAD)
        .put("llama.attention.head_count", 1)
        .put("llama.attention.head_count_kv", 1)
        .put("llama.attention.key_length", HEAD)
        .put("llama.attention.value_length", HEAD)
        .put("llama.attention.layer_norm_rms_epsilon", EPSILON)
        .put("llama.rope.dimension_count", HEAD)
        .put("llama.vocab_size", vocabulary.size())
        .put("tokenizer.ggml.model", "llama")
        .putStrings("tokenizer.ggml.tokens", vocabulary.tokens)
        .putFloats("tokenizer.ggml.scores", vocabulary.scores)
        .putInts("tokenizer.ggml.token_type", vocabulary.types)
        .put("tokenizer.ggml.bos_token_id", Vocabulary.BEGIN)
        .put("tokenizer.ggml.eos_token_id", Vocabulary.END)
        .put("tokenizer.ggml.unknown_token_id", Vocabulary.UNKNOWN)
        .put("tokenizer.ggml.add_bos_token", true)
        .put("tokenizer.ggml.add_eos_token", false)
        .put("tokenizer.ggml.add_space_prefix", true)
        .put(
            "tokenizer.chat_template",
            "{% for message in messages %}{{ message['content'] }}\n{% endfor %}");
  }

  private static float[] filled(int size, float value) {
    var values = new float[size];
    Arrays.fill(values, value);
    return values;
  }

  private static String page() {
    try (var in = BigramModel.class.getResourceAsStream(TEXT)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
