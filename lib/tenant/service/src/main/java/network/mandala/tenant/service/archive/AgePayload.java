package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;

/** Seals the chunks of an age file. Their nonces fix their order, and say which is the last. */
final class AgePayload {
  static final int CHUNK_BYTES = 64 << 10;
  static final int TAG_BYTES = 16;

  private final SecretKey key;

  AgePayload(SecretKey key) {
    this.key = key;
  }

  static Cipher cipher(int mode, SecretKey key, byte[] nonce) throws GeneralSecurityException {
    var cipher = Cipher.getInstance("ChaCha20-Poly1305");
    cipher.init(mode, key, new IvParameterSpec(nonce));
    return cipher;
  }

  byte[] seal(long index, boolean isLast, byte[] plain, int length) {
    try {
      return cipher(Cipher.ENCRYPT_MODE, key, nonce(index, isLast)).doFinal(plain, 0, length);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has ChaCha20-Poly1305", e);
    }
  }

  byte[] open(long index, boolean isLast, byte[] sealed) throws IOException {
    try {
      return cipher(Cipher.DECRYPT_MODE, key, nonce(index, isLast)).doFinal(sealed);
    } catch (GeneralSecurityException e) {
      throw new IOException("it is cut off or altered", e);
    }
  }

  private static byte[] nonce(long index, boolean isLast) {
    return ByteBuffer.allocate(12).putLong(3, index).put(11, (byte) (isLast ? 1 : 0)).array();
  }
}
