package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.mandala.identity.Sha256;
import org.bouncycastle.crypto.generators.SCrypt;

/**
 * The header of an age file with a passphrase, as c2sp.org/age defines it. Pure.
 *
 * @param bytes all that stands before the first chunk, so also the payload's nonce
 */
@SuppressWarnings("ArrayRecordComponent")
record AgeHeader(byte[] bytes, AgePayload payload) {
  /**
   * The binary logarithm of scrypt's cost. This one takes 256 MiB, like that of the program age.
   */
  static final int WORK_FACTOR = 18;

  /** No header with one passphrase is longer. */
  static final int MAX_BYTES = 200;

  private static final int MAX_WORK_FACTOR = 20;
  private static final int NONCE_BYTES = 16;
  private static final Pattern FORM =
      Pattern.compile(
          "(age-encryption\\.org/v1\n-> scrypt ([A-Za-z0-9+/]{21}[AQgw]) ([1-9][0-9]?)\n([A-Za-z0-9+/]{42}[AEIMQUYcgkosw048])\n---) ([A-Za-z0-9+/]{43})\n");

  static AgeHeader create(String passphrase, int workFactor, SecureRandom random)
      throws IOException {
    var fileKey = randomBytes(random);
    var salt = randomBytes(random);
    var nonce = randomBytes(random);
    try {
      var wrapped = wrap(Cipher.ENCRYPT_MODE, passphrase, salt, workFactor, fileKey);
      var signed =
          "age-encryption.org/v1\n-> scrypt %s %s\n%s\n---"
              .formatted(base64(salt), workFactor, base64(wrapped));
      var header = new ByteArrayOutputStream();
      header.writeBytes((signed + " " + mac(fileKey, signed) + "\n").getBytes(US_ASCII));
      header.writeBytes(nonce);
      return new AgeHeader(header.toByteArray(), new AgePayload(derive(fileKey, nonce, "payload")));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has ChaCha20-Poly1305 and HKDF", e);
    }
  }

  /** Takes the first {@link #MAX_BYTES} of a file, or all of a shorter one. */
  static AgeHeader parse(byte[] start, String passphrase) throws IOException {
    var header = FORM.matcher(new String(start, ISO_8859_1));
    if (!header.lookingAt() || start.length < header.end() + NONCE_BYTES) {
      throw new IOException(
          "it is not a whole file that age has encrypted with a passphrase, without armor");
    }
    var decoder = Base64.getDecoder();
    try {
      var fileKey =
          wrap(
              Cipher.DECRYPT_MODE,
              passphrase,
              decoder.decode(header.group(2)),
              Integer.parseInt(header.group(3)),
              decoder.decode(header.group(4)));
      if (!MessageDigest.isEqual(
          mac(fileKey, header.group(1)).getBytes(US_ASCII), header.group(5).getBytes(US_ASCII))) {
        throw new IOException("its header is altered");
      }
      var nonce = Arrays.copyOfRange(start, header.end(), header.end() + NONCE_BYTES);
      return new AgeHeader(
          Arrays.copyOf(start, header.end() + NONCE_BYTES),
          new AgePayload(derive(fileKey, nonce, "payload")));
    } catch (GeneralSecurityException e) {
      throw new IOException("the passphrase is wrong, or its header is altered", e);
    }
  }

  private static byte[] wrap(int mode, String passphrase, byte[] salt, int workFactor, byte[] key)
      throws GeneralSecurityException, IOException {
    if (workFactor > MAX_WORK_FACTOR) {
      throw new IOException(
          "its work factor is %d, and the limit is %d".formatted(workFactor, MAX_WORK_FACTOR));
    }
    long memoryMib = (1L << workFactor >> 10) + 64;
    if (Runtime.getRuntime().maxMemory() >> 20 < memoryMib) {
      throw new IOException(
          "its key needs more memory: set JAVA_TOOL_OPTIONS=-Xmx%dm".formatted(memoryMib + 128));
    }
    var labeled =
        ("age-encryption.org/v1/scrypt" + new String(salt, ISO_8859_1)).getBytes(ISO_8859_1);
    var wrapKey = SCrypt.generate(passphrase.getBytes(UTF_8), labeled, 1 << workFactor, 8, 1, 32);
    return AgePayload.cipher(mode, new SecretKeySpec(wrapKey, "ChaCha20"), new byte[12])
        .doFinal(key);
  }

  private static String mac(byte[] fileKey, String header) throws GeneralSecurityException {
    return base64(
        Sha256.hmac(
            derive(fileKey, new byte[32], "header").getEncoded(), header.getBytes(US_ASCII)));
  }

  /** For HKDF, a salt of 32 zeros equals none. */
  private static SecretKey derive(byte[] fileKey, byte[] salt, String purpose)
      throws GeneralSecurityException {
    var input = HKDFParameterSpec.ofExtract().addIKM(fileKey).addSalt(salt);
    return new SecretKeySpec(
        KDF.getInstance("HKDF-SHA256").deriveData(input.thenExpand(purpose.getBytes(US_ASCII), 32)),
        "ChaCha20");
  }

  private static byte[] randomBytes(SecureRandom random) {
    var bytes = new byte[NONCE_BYTES];
    random.nextBytes(bytes);
    return bytes;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().withoutPadding().encodeToString(bytes);
  }
}
