package network.mandala.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.IntFunction;
import network.mandala.http.Json;

/** A safetensors file: the length of a JSON header, the header, and the tensors' bytes. */
final class Safetensors {
  private static final int MAX_HEADER_BYTES = 16 << 20;
  private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

  private final JsonNode header;
  private final MemorySegment data;

  Safetensors(MemorySegment file) {
    long rest = file.byteSize() - Long.BYTES;
    long length = rest < 0 ? -1 : file.get(ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ORDER), 0);
    if (length < 0 || length > Math.min(rest, MAX_HEADER_BYTES)) {
      throw new InvalidModel("the weights have no safetensors header of at most 16 MiB");
    }
    try {
      header = Json.PLAIN.readTree(file.asSlice(Long.BYTES, length).toArray(ValueLayout.JAVA_BYTE));
    } catch (IOException e) {
      throw new InvalidModel("the header of the weights is not JSON");
    }
    data = file.asSlice(Long.BYTES + length);
  }

  void requireWhole() {
    if (header.valueStream().anyMatch(it -> it.at("/data_offsets/1").asLong() > data.byteSize())) {
      throw new InvalidModel("the weights are cut off");
    }
  }

  /**
   * Reads the rows of a vector or matrix by their index.
   *
   * @throws InvalidModel if it is missing, cut off, or has another shape
   */
  IntFunction<float[]> rows(String name, Integer... shape) {
    var tensor = header.path(name);
    if (!tensor.path("shape").valueStream().map(JsonNode::asInt).toList().equals(List.of(shape))) {
      throw new InvalidModel(
          "the weights have no tensor %s of shape %s".formatted(name, List.of(shape)));
    }
    var type = tensor.path("dtype").asText();
    if (!List.of("F32", "F16", "BF16").contains(type)) {
      throw new InvalidModel("tensor %s is not F32, F16 or BF16".formatted(name));
    }
    int columns = shape[shape.length - 1];
    long rowBytes = columns * (type.equals("F32") ? 4L : 2L);
    long start = tensor.at("/data_offsets/0").asLong(-1);
    if (start < 0 || start > data.byteSize() - rowBytes * (shape.length == 1 ? 1 : shape[0])) {
      throw new InvalidModel("tensor %s is cut off".formatted(name));
    }
    return index -> decode(type, data.asSlice(start + index * rowBytes, rowBytes));
  }

  private static float[] decode(String type, MemorySegment row) {
    if (type.equals("F32")) {
      return row.toArray(ValueLayout.JAVA_FLOAT_UNALIGNED.withOrder(ORDER));
    }
    var halves = row.toArray(ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ORDER));
    boolean isIeee = type.equals("F16");
    var values = new float[halves.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = isIeee ? Float.float16ToFloat(halves[i]) : Float.intBitsToFloat(halves[i] << 16);
    }
    return values;
  }
}
