package network.mandala.p2p;

import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Ed25519PublicKey;

/**
 * The name of a peer: the multihash of its public key, in base58.
 *
 * @param text begins with {@code 12D3KooW} for an Ed25519 key
 */
public record PeerId(String text) {
  private static final String ALPHABET =
      "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
  private static final Pattern BASE58 = Pattern.compile("[" + ALPHABET + "]{32,64}");
  private static final BigInteger BASE = BigInteger.valueOf(ALPHABET.length());

  /** The identity multihash of 36 bytes, then the protobuf header of an Ed25519 key. */
  private static final String ED25519_PREFIX = "002408011220";

  private static final int ED25519_BYTES = 38;

  /**
   * @throws IllegalArgumentException if the text is no peer ID
   */
  public PeerId {
    if (!isValid(text)) {
      throw new IllegalArgumentException(
          "a peer ID is 32 to 64 characters of base58, such as 12D3KooW...");
    }
  }

  public static boolean isValid(String text) {
    return BASE58.matcher(text).matches();
  }

  public static PeerId of(Ed25519PublicKey key) {
    return ofPublicKey(key.hex());
  }

  /** From the 64 hexadecimal digits of an Ed25519 key, without the cost of decoding its point. */
  public static PeerId ofPublicKey(String hex) {
    var text = new StringBuilder();
    for (var rest = new BigInteger(ED25519_PREFIX + hex, 16);
        rest.signum() > 0;
        rest = rest.divide(BASE)) {
      text.append(ALPHABET.charAt(rest.mod(BASE).intValue()));
    }
    // The leading zero byte.
    return new PeerId(text.append(ALPHABET.charAt(0)).reverse().toString());
  }

  /** The multihash. */
  public byte[] bytes() {
    var number = BigInteger.ZERO;
    int zeros = 0;
    for (int i = 0; i < text.length(); i++) {
      number = number.multiply(BASE).add(BigInteger.valueOf(ALPHABET.indexOf(text.charAt(i))));
      zeros += number.signum() == 0 ? 1 : 0;
    }
    int length = Math.ceilDiv(number.bitLength(), 8);
    var signed = number.toByteArray();
    var bytes = new byte[zeros + length];
    System.arraycopy(signed, signed.length - length, bytes, zeros, length);
    return bytes;
  }

  /** Empty unless the peer has an Ed25519 key. */
  public Optional<Ed25519PublicKey> publicKey() {
    var bytes = bytes();
    var hex = HexFormat.of().formatHex(bytes);
    if (bytes.length != ED25519_BYTES || !hex.startsWith(ED25519_PREFIX)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Ed25519PublicKey(hex.substring(ED25519_PREFIX.length())));
    } catch (InvalidKey e) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return text;
  }
}
