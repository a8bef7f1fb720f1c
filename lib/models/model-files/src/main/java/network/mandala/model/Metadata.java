package network.mandala.model;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;

/** The metadata of a GGUF header. Only integers and short strings are kept. */
record Metadata(Map<String, Long> numbers, Map<String, String> texts) {
  private static final int MAX_ENTRIES = 10_000;
  private static final int MAX_KEY_LENGTH = 65_535;
  private static final int MAX_TEXT_LENGTH = 16 << 20;
  private static final int MAX_KEPT_LENGTH = 200;
  private static final int DEFAULT_ALIGNMENT = 32;
  private static final int MAX_ALIGNMENT = 1 << 16;

  static Metadata read(GgufInput in, long entries) throws IOException {
    if (entries > MAX_ENTRIES) {
      throw new InvalidModel(
          "the file has %d metadata entries; the limit is %d".formatted(entries, MAX_ENTRIES));
    }
    var metadata = new Metadata(new HashMap<>(), new HashMap<>());
    var keys = new HashSet<String>();
    for (long i = 0; i < entries; i++) {
      var key = in.text("a metadata key", MAX_KEY_LENGTH);
      if (!keys.add(key)) {
        throw new InvalidModel("a metadata key appears twice");
      }
      metadata.value(in, key, type(in));
    }
    return metadata;
  }

  Optional<Long> number(String key) {
    return Optional.ofNullable(numbers.get(key));
  }

  Optional<String> text(String key) {
    return Optional.ofNullable(texts.get(key));
  }

  long alignment() {
    long alignment = number("general.alignment").orElse((long) DEFAULT_ALIGNMENT);
    if (alignment < 1 || alignment > MAX_ALIGNMENT || Long.bitCount(alignment) != 1) {
      throw new InvalidModel("general.alignment must be a power of two up to " + MAX_ALIGNMENT);
    }
    return alignment;
  }

  private static ValueType type(GgufInput in) throws IOException {
    long type = in.uint32();
    if (type >= ValueType.values().length) {
      throw new InvalidModel("a metadata value has the unknown type " + type);
    }
    return ValueType.values()[(int) type];
  }

  private void value(GgufInput in, String key, ValueType type) throws IOException {
    switch (type) {
      case STRING -> {
        var text = in.text("a metadata value", MAX_TEXT_LENGTH);
        if (text.length() <= MAX_KEPT_LENGTH) {
          texts.put(key, text);
        }
      }
      case UINT8 -> numbers.put(key, (long) Byte.toUnsignedInt(in.int8()));
      case INT8 -> numbers.put(key, (long) in.int8());
      case UINT16 -> numbers.put(key, (long) Short.toUnsignedInt(in.int16()));
      case INT16 -> numbers.put(key, (long) in.int16());
      case UINT32 -> numbers.put(key, in.uint32());
      case INT32 -> numbers.put(key, (long) in.int32());
      case INT64, UINT64 -> numbers.put(key, in.int64());
      case ARRAY -> skipArray(in);
      case FLOAT32, BOOL, FLOAT64 -> in.skip(type.bytes);
    }
  }

  private static void skipArray(GgufInput in) throws IOException {
    var type = type(in);
    long size = in.uint64("the length of a list");
    switch (type) {
      case ARRAY -> throw new InvalidModel("a metadata value is a list of lists");
      case STRING -> {
        for (long i = 0; i < size; i++) {
          in.skip(in.uint64("the length of a string"));
        }
      }
      case UINT8, INT8, UINT16, INT16, UINT32, INT32, FLOAT32, BOOL, UINT64, INT64, FLOAT64 -> {
        if (size > in.size()) {
          throw new InvalidModel("a list is longer than the file");
        }
        in.skip(size * type.bytes);
      }
    }
  }
}
