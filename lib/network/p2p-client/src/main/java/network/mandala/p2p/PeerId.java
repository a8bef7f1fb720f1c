package network.mandala.p2p;

import java.util.HexFormat;
import java.util.Optional;
import network.mandala.identity.Base58;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Ed25519PublicKey;

/**
 * The name of a peer: the multihash of its public key, in base58.
 *
 * @param text begins with {@code 12D3KooW} for an Ed25519 key
 */
public record PeerId(String text) {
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
    return text.length() >= 32 && text.length() <= 64 && Base58.isValid(text);
  }

  public static PeerId of(Ed25519PublicKey key) {
    return ofPublicKey(key.hex());
  }

  /** From the 64 hexadecimal digits of an Ed25519 key, without the cost of decoding its point. */
  public static PeerId ofPublicKey(String hex) {
    return new PeerId(Base58.encode(HexFormat.of().parseHex(ED25519_PREFIX + hex)));
  }

  /** The multihash. */
  public byte[] bytes() {
    return Base58.decode(text);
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
