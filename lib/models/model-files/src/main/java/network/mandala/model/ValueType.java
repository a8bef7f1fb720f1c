package network.mandala.model;

/** Metadata value types. The ordinal is the ID in the file. */
enum ValueType {
  UINT8(1),
  INT8(1),
  UINT16(2),
  INT16(2),
  UINT32(4),
  INT32(4),
  FLOAT32(4),
  BOOL(1),
  STRING(0),
  ARRAY(0),
  UINT64(8),
  INT64(8),
  FLOAT64(8);

  /** 0 for variable length. */
  final int bytes;

  ValueType(int bytes) {
    this.bytes = bytes;
  }
}
