package network.mandala.bridge.session;

import java.util.HexFormat;
import java.util.regex.Pattern;
import network.mandala.identity.TokenKeys;

/**
 * HMAC keys for sessions, shared by all replicas. The first signs and all verify. To rotate,
 * prepend a key and drop the old one once its sessions have expired.
 */
public final class SessionKeys {
  private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}");
  private static final int MOST = 4;

  private final TokenKeys keys;

  private SessionKeys(TokenKeys keys) {
    this.keys = keys;
  }

  /**
   * Reads lines of 64 hexadecimal digits.
   *
   * @throws IllegalArgumentException if there are none, too many, or something else
   */
  public static SessionKeys parse(String text) {
    var lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (lines.isEmpty()
        || lines.size() > MOST
        || !lines.stream().allMatch(HEX.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "session keys must be 1 to " + MOST + " lines of 64 lower case hexadecimal digits each");
    }
    return new SessionKeys(new TokenKeys(lines.stream().map(HexFormat.of()::parseHex).toList()));
  }

  byte[] seal(byte[] content) {
    return keys.seal(content);
  }

  boolean isAuthentic(byte[] content, byte[] seal) {
    return keys.isAuthentic(content, seal);
  }

  /** Derives separate keys for another purpose. */
  public TokenKeys deriveKeys(String purpose) {
    return keys.derive(purpose);
  }

  /** The keys that seal the derivation prefixes of payment requests. */
  public TokenKeys paymentPrefixKeys() {
    return keys.derive("payment prefix 1");
  }

  @Override
  public String toString() {
    return "SessionKeys[***]";
  }
}
