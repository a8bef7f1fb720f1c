package network.mandala.model;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The properties of an ONNX embedding or classification model. Unknown sizes are 0.
 *
 * @param width the embedding dimension or the number of labels
 * @param quantization such as INT8
 * @param contextWindow the trained length in tokens
 */
public record OnnxFile(
    List<String> inputs,
    Answer answer,
    int width,
    long parameters,
    String quantization,
    int contextWindow,
    int vocabulary,
    long sizeBytes) {

  /** The supported outputs, in order of preference. */
  public enum Answer {
    /** A score for each label. */
    LABELS("logits"),
    /** A vector for the text. */
    VECTOR("sentence_embedding"),
    /** A vector for each token. */
    VECTORS_OF_TOKENS("last_hidden_state");

    private final String output;

    Answer(String output) {
      this.output = output;
    }

    /** The name that model exporters use. */
    public String output() {
      return output;
    }
  }

  /**
   * Reads the model's structure and skips its weights.
   *
   * @throws InvalidModel unless it is a complete, supported model
   */
  public static OnnxFile read(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return read(in, Files.size(file));
    }
  }

  static OnnxFile read(InputStream in, long sizeBytes) throws IOException {
    return new OnnxReader(new ProtobufInput(in, sizeBytes), sizeBytes).read();
  }
}
