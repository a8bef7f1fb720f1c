package network.mandala.wallet.payment;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import network.mandala.identity.PublicKey;
import network.mandala.identity.TokenKeys;
import network.mandala.identity.bsv.InvalidNonce;
import network.mandala.identity.bsv.Nonce;

/**
 * Stateless derivation prefixes for payment requests: format (1 byte), expiry (5, seconds), a piece
 * of the installation key (4), random (6), MAC (32). The MAC also covers caller, project and
 * amount. Use is recorded in the payment's row.
 */
final class PaymentNonces {
  private static final byte FORMAT = 1;
  private static final int RANDOM_BYTES = 6;
  private static final int PAYEE_AT = 6;
  private static final int PAYEE_BYTES = 4;
  private static final int HEAD = PAYEE_AT + PAYEE_BYTES + RANDOM_BYTES;
  private static final int LENGTH = HEAD + TokenKeys.BYTES;

  private final TokenKeys signedTokens;
  private final Duration life;
  private final Clock clock;
  private final SecureRandom random;

  PaymentNonces(TokenKeys signedTokens, Duration life, Clock clock, SecureRandom random) {
    this.signedTokens = signedTokens;
    this.life = life;
    this.clock = clock;
    this.random = random;
  }

  enum Verdict {
    VALID,
    EXPIRED,
    /** Not ours, or of another caller, project or amount. */
    FOREIGN
  }

  String issue(PublicKey payee, PublicKey identity, String projectId, long satoshis) {
    long expires = clock.instant().plus(life).getEpochSecond();
    var salt = new byte[RANDOM_BYTES];
    random.nextBytes(salt);
    var head =
        ByteBuffer.allocate(HEAD)
            .put(FORMAT)
            .put((byte) (expires >>> 32))
            .putInt((int) expires)
            .put(fingerprint(payee))
            .put(salt)
            .array();
    var seal = signedTokens.seal(sealed(head, identity, projectId, satoshis));
    return Nonce.of(ByteBuffer.allocate(LENGTH).put(head).put(seal).array()).text();
  }

  /** Whether it was issued under this installation key. {@link #check} says if it is authentic. */
  static boolean names(String prefix, PublicKey payee) {
    try {
      var whole = Nonce.parse(prefix, LENGTH, LENGTH).bytes();
      return Arrays.equals(
          Arrays.copyOfRange(whole, PAYEE_AT, PAYEE_AT + PAYEE_BYTES), fingerprint(payee));
    } catch (InvalidNonce e) {
      return false;
    }
  }

  private static byte[] fingerprint(PublicKey key) {
    return Arrays.copyOfRange(key.point(), 1, 1 + PAYEE_BYTES);
  }

  Verdict check(String prefix, PublicKey identity, String projectId, long satoshis) {
    byte[] whole;
    try {
      whole = Nonce.parse(prefix, LENGTH, LENGTH).bytes();
    } catch (InvalidNonce e) {
      return Verdict.FOREIGN;
    }
    var head = Arrays.copyOf(whole, HEAD);
    var seal = Arrays.copyOfRange(whole, HEAD, LENGTH);
    if (head[0] != FORMAT
        || !signedTokens.isAuthentic(sealed(head, identity, projectId, satoshis), seal)) {
      return Verdict.FOREIGN;
    }
    var in = ByteBuffer.wrap(head, 1, HEAD - 1);
    long expires = (Byte.toUnsignedLong(in.get()) << 32) | Integer.toUnsignedLong(in.getInt());
    return clock.instant().isBefore(Instant.ofEpochSecond(expires))
        ? Verdict.VALID
        : Verdict.EXPIRED;
  }

  private static byte[] sealed(byte[] head, PublicKey identity, String projectId, long satoshis) {
    var key = identity.hex().getBytes(StandardCharsets.US_ASCII);
    var project = projectId.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(head.length + key.length + Long.BYTES + project.length)
        .put(head)
        .put(key)
        .putLong(satoshis)
        .put(project)
        .array();
  }
}
