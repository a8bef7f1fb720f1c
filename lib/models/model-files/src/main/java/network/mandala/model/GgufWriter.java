package network.mandala.model;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Writes a GGUF version 3 file. Only its header and one row of a tensor are in memory. */
final class GgufWriter {
  private static final int ALIGNMENT = 32;

  private final ByteArrayOutputStream metadata = new ByteArrayOutputStream();
  private final ByteArrayOutputStream tensors = new ByteArrayOutputStream();
  private final List<Rows> data = new ArrayList<>();
  private long entries;
  private long dataBytes;

  /** The encoded rows of a tensor, and the zero bytes before them. */
  private record Rows(int padding, int count, IntFunction<byte[]> row) {}

  GgufWriter put(String key, String value) {
    key(key, ValueType.STRING);
    string(metadata, value);
    return this;
  }

  GgufWriter put(String key, int value) {
    return put(key, ValueType.UINT32, value);
  }

  /**
   * @param type an integer type
   */
  GgufWriter put(String key, ValueType type, long value) {
    key(key, type);
    metadata.write(buffer(Long.BYTES).putLong(value).array(), 0, type.bytes);
    return this;
  }

  GgufWriter put(String key, float value) {
    key(key, ValueType.FLOAT32);
    int32(metadata, Float.floatToIntBits(value));
    return this;
  }

  GgufWriter put(String key, boolean value) {
    key(key, ValueType.BOOL);
    metadata.write(value ? 1 : 0);
    return this;
  }

  GgufWriter putStrings(String key, List<String> values) {
    array(key, ValueType.STRING, values.size());
    values.forEach(value -> string(metadata, value));
    return this;
  }

  GgufWriter putFloats(String key, List<Float> values) {
    array(key, ValueType.FLOAT32, values.size());
    values.forEach(value -> int32(metadata, Float.floatToIntBits(value)));
    return this;
  }

  GgufWriter putInts(String key, List<Integer> values) {
    array(key, ValueType.INT32, values.size());
    values.forEach(value -> int32(metadata, value));
    return this;
  }

  /** Adds an unquantized vector. */
  GgufWriter vector(String name, float[] values) {
    var bytes = buffer(values.length * Float.BYTES);
    bytes.asFloatBuffer().put(values);
    tensor(name, TensorType.F32, _ -> bytes.array(), values.length);
    return this;
  }

  /** Adds a matrix with 8-bit quantization. The row length must be a multiple of 32. */
  GgufWriter matrix(String name, float[][] rows) {
    return matrix(name, rows.length, index -> rows[index]);
  }

  /** The same with rows that are read when the file is written. */
  GgufWriter matrix(String name, int rows, IntFunction<float[]> row) {
    tensor(name, TensorType.Q8_0, index -> quantize(row.apply(index)), row.apply(0).length, rows);
    return this;
  }

  void write(Path file) throws IOException {
    var head = new ByteArrayOutputStream();
    head.writeBytes("GGUF".getBytes(StandardCharsets.US_ASCII));
    int32(head, 3);
    int64(head, data.size());
    int64(head, entries);
    head.writeBytes(metadata.toByteArray());
    head.writeBytes(tensors.toByteArray());
    pad(head);
    try (var out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
      head.writeTo(out);
      for (var rows : data) {
        out.write(new byte[rows.padding()]);
        for (int index = 0; index < rows.count(); index++) {
          out.write(rows.row().apply(index));
        }
      }
    }
  }

  private static byte[] quantize(float[] row) {
    var out = buffer(row.length + row.length / TensorType.Q8_0.block * Short.BYTES);
    for (int at = 0; at < row.length; at += TensorType.Q8_0.block) {
      quantize(row, at, out);
    }
    return out.array();
  }

  /** Writes one block: a scale, then 32 integers from -127 to 127. */
  private static void quantize(float[] row, int from, ByteBuffer out) {
    float max = 0;
    for (int i = from; i < from + TensorType.Q8_0.block; i++) {
      max = Math.max(max, Math.abs(row[i]));
    }
    float scale = max / 127;
    out.putShort(Float.floatToFloat16(scale));
    for (int i = from; i < from + TensorType.Q8_0.block; i++) {
      out.put((byte) (scale == 0 ? 0 : Math.round(row[i] / scale)));
    }
  }

  private void tensor(String name, TensorType type, IntFunction<byte[]> row, int... shape) {
    int padding = Math.floorMod(-dataBytes, ALIGNMENT);
    int count = shape.length == 1 ? 1 : shape[1];
    string(tensors, name);
    int32(tensors, shape.length);
    for (int length : shape) {
      int64(tensors, length);
    }
    int32(tensors, type.id);
    int64(tensors, dataBytes + padding);
    data.add(new Rows(padding, count, row));
    dataBytes += padding + (long) count * row.apply(0).length;
  }

  private void key(String key, ValueType type) {
    string(metadata, key);
    int32(metadata, type.ordinal());
    entries++;
  }

  private void array(String key, ValueType type, int size) {
    key(key, ValueType.ARRAY);
    int32(metadata, type.ordinal());
    int64(metadata, size);
  }

  private static void pad(ByteArrayOutputStream out) {
    while (out.size() % ALIGNMENT != 0) {
      out.write(0);
    }
  }

  private static void string(ByteArrayOutputStream out, String value) {
    var bytes = value.getBytes(StandardCharsets.UTF_8);
    int64(out, bytes.length);
    out.writeBytes(bytes);
  }

  private static void int32(ByteArrayOutputStream out, int value) {
    out.writeBytes(buffer(4).putInt(value).array());
  }

  private static void int64(ByteArrayOutputStream out, long value) {
    out.writeBytes(buffer(8).putLong(value).array());
  }

  private static ByteBuffer buffer(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }
}
