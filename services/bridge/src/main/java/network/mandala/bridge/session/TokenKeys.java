package network.mandala.bridge.session;

import java.security.MessageDigest;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;

/** HMAC keys for one purpose, derived from the session keys. */
public final class TokenKeys {
  /** The length of a MAC. */
  public static final int BYTES = SessionKeys.MAC_BYTES;

  private final List<SecretKeySpec> keys;

  TokenKeys(List<SecretKeySpec> keys) {
    this.keys = keys;
  }

  public byte[] seal(byte[] content) {
    return SessionKeys.mac(keys.getFirst(), content);
  }

  /** Whether a current key produced the MAC. */
  public boolean isAuthentic(byte[] content, byte[] seal) {
    boolean any = false;
    for (var key : keys) {
      any |= MessageDigest.isEqual(SessionKeys.mac(key, content), seal);
    }
    return any;
  }

  @Override
  public String toString() {
    return "SealKeys[***]";
  }
}
