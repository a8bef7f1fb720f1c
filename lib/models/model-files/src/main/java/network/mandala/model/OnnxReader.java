package network.mandala.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mandala.model.OnnxFile.Answer;

/** Parses an ONNX file. Field numbers are from onnx.proto. */
final class OnnxReader {
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_VALUES = 1000;
  private static final int SHOWN = 5;
  private static final int WIDEST = 1 << 20;

  /** The tag of ir_version, the first field of every file. */
  private static final int VERSION = 1 << 3;

  /** The inputs that a tokenizer can provide. */
  private static final Set<String> INPUTS = Set.of("input_ids", "attention_mask", "token_type_ids");

  private final ProtobufInput in;
  private final long size;
  private final OnnxTensors tensors;
  private final List<String> inputs = new ArrayList<>();
  private final Map<String, List<Long>> outputs = new LinkedHashMap<>();

  OnnxReader(ProtobufInput in, long size) {
    this.in = in;
    this.size = size;
    this.tensors = new OnnxTensors(in);
  }

  OnnxFile read() throws IOException {
    if (!in.beginsWith(VERSION)) {
      throw new InvalidModel("this is not an ONNX file");
    }
    for (int field = in.next(); field != 0; field = in.next()) {
      if (field == 7) {
        in.inside(this::graph);
      }
    }
    if (tensors.parameters() == 0) {
      throw new InvalidModel("the file contains no model");
    }
    inputs.removeIf(tensors::has);
    return served();
  }

  private void graph() throws IOException {
    for (int field = in.next(); field != 0; field = in.next()) {
      switch (field) {
        case 5 -> in.inside(tensors::add);
        case 11 -> in.inside(() -> value((name, shape) -> inputs.add(name)));
        case 12 -> in.inside(() -> value(outputs::put));
        default -> {
          // Skip other fields, such as the graph's nodes.
        }
      }
    }
  }

  private interface Value {
    void is(String name, List<Long> shape);
  }

  /** Reads the name and shape of an input or output. Dynamic dimensions are 0. */
  private void value(Value value) throws IOException {
    var name = "";
    var shape = new ArrayList<Long>();
    for (int field = in.next(); field != 0; field = in.next()) {
      if (field == 1) {
        name = in.text(MAX_NAME_LENGTH);
      } else if (field == 2) {
        // type.tensor_type.shape.dim
        in.inside(() -> only(1, () -> only(2, () -> only(1, () -> shape.add(dimension())))));
      }
    }
    if (inputs.size() + outputs.size() > MAX_VALUES) {
      throw new InvalidModel("the model has more than %d inputs and outputs".formatted(MAX_VALUES));
    }
    value.is(name, List.copyOf(shape));
  }

  private void only(int wanted, ProtobufInput.Message message) throws IOException {
    for (int field = in.next(); field != 0; field = in.next()) {
      if (field == wanted) {
        in.inside(message);
      }
    }
  }

  private long dimension() throws IOException {
    long length = 0;
    for (int field = in.next(); field != 0; field = in.next()) {
      if (field == 1) {
        length = in.number();
      }
    }
    return length > 0 && length <= WIDEST ? length : 0;
  }

  private OnnxFile served() {
    if (!inputs.contains("input_ids") || !INPUTS.containsAll(inputs)) {
      throw new InvalidModel(
          "the model's inputs are %s; only text models (input_ids) are supported"
              .formatted(shown(inputs)));
    }
    var answer =
        Arrays.stream(Answer.values())
            .filter(known -> outputs.containsKey(known.output()))
            .findFirst()
            .orElseThrow(this::notServed);
    var shape = outputs.get(answer.output());
    if (answer == Answer.LABELS && shape.size() > 2) {
      throw notServed();
    }
    return new OnnxFile(
        List.copyOf(inputs),
        answer,
        shape.isEmpty() ? 0 : (int) (long) shape.getLast(),
        tensors.parameters(),
        tensors.quantization(),
        tensors.contextWindow(),
        tensors.vocabulary(),
        size);
  }

  private InvalidModel notServed() {
    return new InvalidModel(
        "the model's outputs are %s; only embeddings and classification are supported. For text generation, use a GGUF file"
            .formatted(shown(outputs.keySet())));
  }

  /** Removes control characters from an untrusted name. */
  private static String shown(Collection<String> names) {
    return names.stream()
        .limit(SHOWN)
        .map(name -> name.replaceAll("[^\\p{Graph}]", "?"))
        .collect(Collectors.joining(", "));
  }
}
