package network.mandala.accounting.money;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import network.mandala.identity.Sha256;

/** A P2PKH address in Base58Check. */
public final class Address {
  private static final String DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
  private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());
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
    var bytes = decode(text);
    var sum = Sha256.of(Sha256.of(Arrays.copyOf(bytes, PAYLOAD_BYTES)));
    if (!Arrays.equals(sum, 0, BYTES - PAYLOAD_BYTES, bytes, PAYLOAD_BYTES, BYTES)) {
      throw new IllegalArgumentException("its checksum is wrong: is it complete?");
    }
    if (bytes[0] != MAIN && bytes[0] != TEST) {
      throw new IllegalArgumentException("it is not a P2PKH address");
    }
    return new Address(text, bytes);
  }

  private static byte[] decode(String text) {
    if (text.length() > LONGEST || text.chars().anyMatch(c -> DIGITS.indexOf(c) < 0)) {
      throw noAddress();
    }
    var number = BigInteger.ZERO;
    for (int i = 0; i < text.length(); i++) {
      number = number.multiply(BASE).add(BigInteger.valueOf(DIGITS.indexOf(text.charAt(i))));
    }
    // Each leading zero byte is a leading digit 1.
    int zeros = (int) text.chars().takeWhile(c -> c == '1').count();
    int length = Math.ceilDiv(number.bitLength(), Byte.SIZE);
    if (zeros + length != BYTES) {
      throw noAddress();
    }
    var bytes = new byte[BYTES];
    var magnitude = number.toByteArray();
    System.arraycopy(magnitude, magnitude.length - length, bytes, zeros, length);
    return bytes;
  }

  private static IllegalArgumentException noAddress() {
    return new IllegalArgumentException("it is not a BSV address");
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
