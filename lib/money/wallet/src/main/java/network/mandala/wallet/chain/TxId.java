package network.mandala.wallet.chain;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A transaction ID, or another blockchain hash.
 *
 * @param hex as people write it: 64 lowercase digits, the bytes in reverse
 */
public record TxId(String hex) {
  static final int BYTES = 32;

  private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}");

  public TxId {
    if (!HEX.matcher(hex).matches()) {
      throw new InvalidChainData("a transaction ID must be 64 hexadecimal digits");
    }
  }

  /** In the order in which they are hashed. */
  static TxId of(byte[] bytes) {
    return new TxId(HexFormat.of().formatHex(reversed(bytes)));
  }

  /** In the order in which they are hashed. */
  byte[] bytes() {
    return reversed(HexFormat.of().parseHex(hex));
  }

  private static byte[] reversed(byte[] bytes) {
    var reversed = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      reversed[i] = bytes[bytes.length - 1 - i];
    }
    return reversed;
  }

  @Override
  public String toString() {
    return hex;
  }
}
