package network.mandala.runner.onnx;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.FloatBuffer;
import network.mandala.llama.ModelLoadException;

/** Combines token vectors into a text embedding, as sentence-transformers does. */
enum Pooling {
  MEAN,
  /** The CLS token. */
  FIRST;

  /**
   * Reads a pooling configuration; the default is the mean.
   *
   * @throws ModelLoadException for other modes
   */
  static Pooling parse(JsonNode json) {
    var word = json.path("pooling_mode").asText();
    if (json.path("pooling_mode_cls_token").asBoolean() || word.equals("cls")) {
      return FIRST;
    }
    if (json.isMissingNode()
        || json.path("pooling_mode_mean_tokens").asBoolean()
        || word.equals("mean")) {
      return MEAN;
    }
    throw new ModelLoadException(
        "ModelInvalid",
        "the model's 1_Pooling/config.json selects an unsupported pooling mode; mean and cls are supported");
  }

  /**
   * @param vectors concatenated, each of length {@code width}
   */
  float[] join(FloatBuffer vectors, int width) {
    var joined = new float[width];
    vectors.get(joined);
    if (this == MEAN) {
      // The sum is enough, because the result is normalized.
      while (vectors.hasRemaining()) {
        for (int i = 0; i < width; i++) {
          joined[i] += vectors.get();
        }
      }
    }
    return joined;
  }

  /** Scales to unit length. */
  static float[] normalized(float[] vector) {
    double squares = 0;
    for (float number : vector) {
      squares += (double) number * number;
    }
    var normalized = new float[vector.length];
    double length = Math.max(Math.sqrt(squares), Double.MIN_NORMAL);
    for (int i = 0; i < vector.length; i++) {
      normalized[i] = (float) (vector[i] / length);
    }
    return normalized;
  }
}
