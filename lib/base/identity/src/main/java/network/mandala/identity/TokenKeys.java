package network.mandala.identity;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC keys for one purpose. The first signs and all verify, so that they can be rotated. */
public final class TokenKeys {
  /** The length of a MAC. */
  public static final int BYTES = 32;

  private static final String HMAC = "HmacSHA256";

  private final List<SecretKeySpec> keys;

  public TokenKeys(List<byte[]> keys) {
    this.keys = keys.stream().map(key -> new SecretKeySpec(key, HMAC)).toList();
  }

  /** Derives separate keys for another purpose. */
  public TokenKeys derive(String purpose) {
    var name = purpose.getBytes(StandardCharsets.US_ASCII);
    return new TokenKeys(keys.stream().map(key -> mac(key, name)).toList());
  }

  public byte[] seal(byte[] content) {
    return mac(keys.getFirst(), content);
  }

  /** Whether a current key produced the MAC. */
  public boolean isAuthentic(byte[] content, byte[] seal) {
    boolean any = false;
    for (var key : keys) {
      any |= MessageDigest.isEqual(mac(key, content), seal);
    }
    return any;
  }

  private static byte[] mac(SecretKeySpec key, byte[] content) {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(key);
      return mac.doFinal(content);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA256 is unavailable", e);
    }
  }

  @Override
  public String toString() {
    return "TokenKeys[***]";
  }
}
