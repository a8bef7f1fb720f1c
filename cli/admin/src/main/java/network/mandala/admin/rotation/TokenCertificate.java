package network.mandala.admin.rotation;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The key of registry tokens and its self-signed certificate, as the chart generates them. */
final class TokenCertificate {
  private static final X500Name SUBJECT = new X500Name("CN=mandala-registry-token");
  private static final Duration LIFETIME = Duration.ofDays(3650);

  /** The registry's clock may be behind this machine's. */
  private static final Duration BACKDATING = Duration.ofDays(1);

  private TokenCertificate() {}

  /** The data of a Secret of type {@code kubernetes.io/tls}. */
  static Map<String, String> generate(Instant now, SecureRandom random) {
    try {
      var generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048, random);
      var pair = generator.generateKeyPair();
      var certificate =
          new JcaX509v3CertificateBuilder(
                  SUBJECT,
                  new BigInteger(127, random).add(BigInteger.ONE),
                  Date.from(now.minus(BACKDATING)),
                  Date.from(now.plus(LIFETIME)),
                  SUBJECT,
                  pair.getPublic())
              .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate()));
      return Map.of(
          "tls.key", pem("PRIVATE KEY", pair.getPrivate().getEncoded()),
          "tls.crt", pem("CERTIFICATE", certificate.getEncoded()));
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new IllegalStateException("every JVM signs with RSA", e);
    }
  }

  private static String pem(String type, byte[] der) {
    return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
        .formatted(type, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der));
  }
}
