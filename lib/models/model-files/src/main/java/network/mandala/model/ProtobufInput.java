package network.mandala.model;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads protocol buffer fields sequentially, with bounds checks. */
final class ProtobufInput {
  private static final int NUMBER = 0;
  private static final int EIGHT_BYTES = 1;
  private static final int PART = 2;
  private static final int FOUR_BYTES = 5;
  private static final int BITS = 64;

  private final InputStream in;
  private final long size;
  private long position;

  /** The end offset of the current message. */
  private long end;

  private long endOfField;
  private long number;

  /** Reads fields of a message. */
  interface Message {
    void read() throws IOException;
  }

  ProtobufInput(InputStream in, long size) {
    this.in = new BufferedInputStream(in, 1 << 16);
    this.size = size;
    this.end = size;
  }

  /** Peeks at the first byte. */
  boolean beginsWith(int first) throws IOException {
    in.mark(1);
    boolean same = in.read() == first;
    in.reset();
    return same;
  }

  /** Skips the rest of the current field and returns the next field number; 0 at the end. */
  int next() throws IOException {
    skip(endOfField - position);
    if (position == end) {
      return 0;
    }
    long key = varint(end);
    endOfField = position;
    switch ((int) key & 7) {
      case NUMBER -> {
        number = varint(end);
        endOfField = position;
      }
      case EIGHT_BYTES -> endOfField = within(Long.BYTES);
      case PART -> {
        long length = varint(end);
        endOfField = within(length);
      }
      case FOUR_BYTES -> endOfField = within(Integer.BYTES);
      default -> throw damaged();
    }
    int field = (int) (key >>> 3);
    if (field == 0) {
      throw damaged();
    }
    return field;
  }

  /** The current field as a number. */
  long number() {
    return number;
  }

  /** The current field as a string, truncated. */
  String text(int maxLength) throws IOException {
    int length = (int) Math.min(maxLength, endOfField - position);
    var bytes = in.readNBytes(length);
    position += bytes.length;
    if (bytes.length < length) {
      throw cut();
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** The next number of a packed field. */
  long item() throws IOException {
    return varint(endOfField);
  }

  boolean hasItem() {
    return position < endOfField;
  }

  /** Reads the current field as a message. */
  void inside(Message message) throws IOException {
    long outer = end;
    long own = endOfField;
    end = own;
    endOfField = position;
    message.read();
    end = outer;
    endOfField = own;
  }

  private long within(long length) {
    if (length < 0 || length > end - position) {
      throw cut();
    }
    return position + length;
  }

  private long varint(long max) throws IOException {
    long value = 0;
    for (int shift = 0; shift < BITS; shift += 7) {
      int next = position < max ? in.read() : -1;
      if (next < 0) {
        throw cut();
      }
      position++;
      value |= (next & 0x7FL) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw damaged();
  }

  private void skip(long bytes) throws IOException {
    position += bytes;
    try {
      in.skipNBytes(bytes);
    } catch (EOFException e) {
      throw cut();
    }
  }

  private InvalidModel cut() {
    return new InvalidModel(
        "the file is truncated after %d bytes; download it again".formatted(size));
  }

  private InvalidModel damaged() {
    return new InvalidModel(
        "the file is damaged at byte %d; download it again".formatted(position));
  }
}
