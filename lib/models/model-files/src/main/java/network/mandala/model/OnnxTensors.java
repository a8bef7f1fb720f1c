package network.mandala.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts a model's weights, and derives its limits from the embedding tables. */
final class OnnxTensors {
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX = 100_000;
  private static final int MAX_DIMENSIONS = 16;
  private static final int ELSEWHERE = 1;

  /** By ONNX data type. */
  private static final Map<Integer, String> TYPES =
      Map.of(1, "F32", 2, "INT8", 3, "INT8", 10, "F16", 16, "BF16", 21, "INT4", 22, "INT4");

  private final ProtobufInput in;
  private final Set<String> names = new HashSet<>();
  private final Map<String, Long> numbersByType = new TreeMap<>();
  private long parameters;
  private int places;
  private int words;

  OnnxTensors(ProtobufInput in) {
    this.in = in;
  }

  /** Reads the next tensor and skips its data. */
  void add() throws IOException {
    var name = "";
    var type = 0L;
    var shape = new ArrayList<Long>();
    for (int field = in.next(); field != 0; field = in.next()) {
      switch (field) {
        case 1 -> dimensions(shape);
        case 2 -> type = in.number();
        case 8 -> name = in.text(MAX_NAME_LENGTH);
        case 14 -> {
          if (in.number() == ELSEWHERE) {
            throw new InvalidModel(
                "the model's weights are in an external file; use a self-contained model, such as a quantized one");
          }
        }
        default -> {
          // Skip other fields, such as the data.
        }
      }
    }
    names.add(name);
    count(name, TYPES.getOrDefault((int) type, "type " + type), shape);
  }

  /** Dimensions may be packed or repeated. */
  private void dimensions(List<Long> shape) throws IOException {
    if (!in.hasItem()) {
      shape.add(in.number());
    }
    while (in.hasItem() && shape.size() <= MAX_DIMENSIONS) {
      shape.add(in.item());
    }
    if (shape.size() > MAX_DIMENSIONS || shape.stream().anyMatch(length -> length < 0)) {
      throw new InvalidModel("a tensor has an invalid shape");
    }
  }

  private void count(String name, String type, List<Long> shape) {
    if (names.size() > MAX) {
      throw new InvalidModel("the file has more than %d tensors".formatted(MAX));
    }
    try {
      long numbers = shape.stream().reduce(1L, Math::multiplyExact);
      parameters = Math.addExact(parameters, numbers);
      numbersByType.merge(type, numbers, Long::sum);
    } catch (ArithmeticException e) {
      throw new InvalidModel("a tensor is too large");
    }
    if (shape.size() == 2 && shape.getFirst() <= Integer.MAX_VALUE) {
      int rows = (int) (long) shape.getFirst();
      if (name.contains("position_embeddings")) {
        places = rows;
      } else if (name.contains("word_embeddings")) {
        words = rows;
      }
    }
  }

  boolean has(String name) {
    return names.contains(name);
  }

  long parameters() {
    return parameters;
  }

  /** The most common weight type. */
  String quantization() {
    return numbersByType.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse("");
  }

  /** Some models count positions from 2, so their tables have 514 rows for 512 tokens. */
  int contextWindow() {
    return places % 8 == 2 ? places - 2 : places;
  }

  int vocabulary() {
    return words;
  }
}
