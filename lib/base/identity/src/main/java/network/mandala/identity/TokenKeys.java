package network.mandala.identity;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/** HMAC keys for one purpose. The first signs and all verify, so that they can be rotated. */
public final class TokenKeys {
  /** The length of a MAC. */
  public static final int BYTES = 32;

  private final List<byte[]> keys;

  public TokenKeys(List<byte[]> keys) {
    this.keys = keys.stream().map(byte[]::clone).toList();
  }

  /** Derives separate keys for another purpose. */
  public TokenKeys derive(String purpose) {
    var name = purpose.getBytes(StandardCharsets.US_ASCII);
    return new TokenKeys(keys.stream().map(key -> Sha256.hmac(key, name)).toList());
  }

  public byte[] seal(byte[] content) {
    return Sha256.hmac(keys.getFirst(), content);
  }

  /** Whether a current key produced the MAC. */
  public boolean isAuthentic(byte[] content, byte[] seal) {
    boolean any = false;
    for (var key : keys) {
      any |= MessageDigest.isEqual(Sha256.hmac(key, content), seal);
    }
    return any;
  }

  @Override
  public String toString() {
    return "TokenKeys[***]";
  }
}
