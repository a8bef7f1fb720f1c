package network.mandala.wallet.chain;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import network.mandala.identity.bsv.InvalidVarint;
import network.mandala.identity.bsv.Varint;

/** Reads untrusted bytes in Bitcoin's encoding. Never allocates more than the input can fill. */
final class ByteReader {
  private final ByteBuffer in;

  ByteReader(byte[] bytes) {
    this.in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  int uint8() {
    need(1);
    return Byte.toUnsignedInt(in.get());
  }

  long uint32() {
    need(4);
    return Integer.toUnsignedLong(in.getInt());
  }

  /** Signed. */
  long int64() {
    need(8);
    return in.getLong();
  }

  byte[] bytes(int length) {
    need(length);
    var bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  byte[] hash() {
    return bytes(TxId.BYTES);
  }

  /** A variable-length integer with an upper bound. */
  long number(long most, String what) {
    long value;
    try {
      value = Varint.read(in);
    } catch (InvalidVarint e) {
      throw new InvalidChainData(requireNonNull(e.getMessage()));
    }
    if (value < 0 || value > most) {
      throw new InvalidChainData(what + " is larger than " + most);
    }
    return value;
  }

  /** An item count, checked against the remaining bytes. */
  int count(int leastBytesOfEach, String what) {
    return (int) number(in.remaining() / leastBytesOfEach, what);
  }

  /** Length-prefixed bytes. */
  byte[] script() {
    return bytes(count(1, "the length of a script"));
  }

  void end() {
    if (in.hasRemaining()) {
      throw new InvalidChainData(in.remaining() + " unexpected bytes follow");
    }
  }

  private void need(int bytes) {
    if (in.remaining() < bytes) {
      throw new InvalidChainData("the data is truncated");
    }
  }
}
