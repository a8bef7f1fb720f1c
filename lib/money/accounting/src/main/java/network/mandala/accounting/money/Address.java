package network.mandala.accounting.money;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import network.mandala.identity.Base58;
import network.mandala.identity.Sha256;

/** A P2PKH address in Base58Check. */
public final class Address {
  private static final int LONGEST = 40;
  private static final int PAYLOAD_BYTES = 21;
  private static final int BYTES = PAYLOAD_BYTES + 4;
  private static final byte MAIN = 0x00;
  private static final byte TEST = 0x6f;

  private final String text;
  private final byte[] bytes;

  private Address(String text, byte[] bytes) {
    this.text = text;
    this.bytes = bytes;
  }

  /**
   * @throws IllegalArgumentException saying what is wrong, without the text: it may be a key
   */
  public static Address parse(String text) {
    if (!isWellFormed(text)) {
      throw new IllegalArgumentException("it is not a BSV address");
    }
    var bytes = Base58.decode(text);
    if (!Arrays.equals(checksum(bytes), Arrays.copyOfRange(bytes, PAYLOAD_BYTES, BYTES))) {
      throw new IllegalArgumentException("its checksum is wrong: is it complete?");
    }
    if (bytes[0] != MAIN && bytes[0] != TEST) {
      throw new IllegalArgumentException("it is not a P2PKH address");
    }
    return new Address(text, bytes);
  }

  /** The address of the 20 bytes of a public key's hash. */
  public static Address of(byte[] hash, Network network) {
    var bytes = ByteBuffer.allocate(BYTES).put(network == Network.TEST ? TEST : MAIN).put(hash);
    bytes.put(checksum(bytes.array()));
    return new Address(Base58.encode(bytes.array()), bytes.array());
  }

  /** Whether the text has the digits and the length of an address. Its checksum may be wrong. */
  public static boolean isWellFormed(String text) {
    return text.length() <= LONGEST && Base58.isValid(text) && Base58.decode(text).length == BYTES;
  }

  private static byte[] checksum(byte[] bytes) {
    var sum = Sha256.of(Sha256.of(Arrays.copyOf(bytes, PAYLOAD_BYTES)));
    return Arrays.copyOf(sum, BYTES - PAYLOAD_BYTES);
  }

  public Network network() {
    return bytes[0] == TEST ? Network.TEST : Network.MAIN;
  }

  public byte[] lockingScript() {
    var hex = HexFormat.of();
    return hex.parseHex("76a914" + hex.formatHex(bytes, 1, PAYLOAD_BYTES) + "88ac");
  }

  @Override
  public String toString() {
    return text;
  }
}
