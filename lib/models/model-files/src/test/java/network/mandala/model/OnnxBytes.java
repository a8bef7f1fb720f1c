package network.mandala.model;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Writes fields of protocol buffers; onnx.proto has their numbers. */
final class OnnxBytes {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  OnnxBytes number(int field, long value) {
    varint((long) field << 3);
    varint(value);
    return this;
  }

  OnnxBytes text(int field, String text) {
    return part(field, text.getBytes(StandardCharsets.UTF_8));
  }

  OnnxBytes message(int field, OnnxBytes message) {
    return part(field, message.bytes());
  }

  OnnxBytes part(int field, byte[] bytes) {
    varint(((long) field << 3) | 2);
    varint(bytes.length);
    out.writeBytes(bytes);
    return this;
  }

  private void varint(long value) {
    for (; (value & ~0x7FL) != 0; value >>>= 7) {
      out.write((int) ((value & 0x7F) | 0x80));
    }
    out.write((int) value);
  }

  byte[] bytes() {
    return out.toByteArray();
  }

  /** A model with a graph of these fields. */
  static byte[] model(OnnxBytes graph) {
    return new OnnxBytes().number(1, 8).text(2, "a test").message(7, graph).bytes();
  }

  /** Some numbers, one byte each. */
  OnnxBytes tensor(String name, int rows, int columns) {
    return message(
        5,
        new OnnxBytes()
            .number(1, rows)
            .number(1, columns)
            .number(2, 3)
            .text(8, name)
            .part(9, new byte[rows * columns]));
  }

  OnnxBytes input(String name) {
    return message(11, value(name, 0, 0));
  }

  OnnxBytes output(String name, int... shape) {
    return message(12, value(name, shape));
  }

  private static OnnxBytes value(String name, int... shape) {
    var sizes = new OnnxBytes();
    for (int size : shape) {
      sizes.message(
          1, size == 0 ? new OnnxBytes().text(2, "length") : new OnnxBytes().number(1, size));
    }
    var tensor = new OnnxBytes().number(1, 1).message(2, sizes);
    return new OnnxBytes().text(1, name).message(2, new OnnxBytes().message(1, tensor));
  }
}
