package network.mandala.model;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads GGUF primitives sequentially, with bounds checks. */
final class GgufInput {
  /** Headers with the largest vocabularies are about 20 MB. */
  private static final long MAX_HEADER_BYTES = 256L << 20;

  private final InputStream in;
  private final long size;
  private long position;

  GgufInput(InputStream in, long size) {
    this.in = new BufferedInputStream(in, 1 << 16);
    this.size = size;
  }

  long position() {
    return position;
  }

  long size() {
    return size;
  }

  byte int8() throws IOException {
    return buffer(1).get();
  }

  short int16() throws IOException {
    return buffer(2).getShort();
  }

  int int32() throws IOException {
    return buffer(4).getInt();
  }

  long uint32() throws IOException {
    return Integer.toUnsignedLong(int32());
  }

  long int64() throws IOException {
    return buffer(8).getLong();
  }

  /** A length or an offset. Rejects impossibly large values. */
  long uint64(String what) throws IOException {
    long value = int64();
    if (value < 0) {
      throw new InvalidModel("%s is too large".formatted(what));
    }
    return value;
  }

  String text(String what, int maxLength) throws IOException {
    long length = uint64("the length of " + what);
    if (length > maxLength) {
      throw new InvalidModel("%s has %d bytes; the limit is %d".formatted(what, length, maxLength));
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(buffer((int) length)).toString();
    } catch (CharacterCodingException e) {
      throw new InvalidModel("%s is not UTF-8".formatted(what));
    }
  }

  void skip(long bytes) throws IOException {
    advance(bytes);
    try {
      in.skipNBytes(bytes);
    } catch (EOFException e) {
      throw cut();
    }
  }

  private ByteBuffer buffer(int length) throws IOException {
    advance(length);
    var bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw cut();
    }
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private void advance(long bytes) {
    if (bytes > size - position) {
      throw cut();
    }
    position += bytes;
    if (position > MAX_HEADER_BYTES) {
      throw new InvalidModel("the header is larger than %d MiB".formatted(MAX_HEADER_BYTES >> 20));
    }
  }

  private InvalidModel cut() {
    return new InvalidModel(
        "the file ends within its header, after %d bytes; download it again".formatted(size));
  }
}
