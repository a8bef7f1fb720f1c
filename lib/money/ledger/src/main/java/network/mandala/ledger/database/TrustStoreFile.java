package network.mandala.ledger.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;

/** Converts PEM certificates to a key store file, which is what the MySQL driver reads. */
final class TrustStoreFile {

  /** The format needs one, although the contents are public. */
  private static final String PASSWORD = "public";

  private TrustStoreFile() {}

  /** Writes a file that lasts until the process exits, and returns the JDBC parameters for it. */
  static String write(String pem) {
    try {
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (var certificate :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
        store.setCertificateEntry("ca-" + store.size(), certificate);
      }
      if (store.size() == 0) {
        throw new CertificateException("no certificates");
      }
      var file = Files.createTempFile("mandala-ledger-ca-", ".p12");
      file.toFile().deleteOnExit();
      try (var out = Files.newOutputStream(file)) {
        store.store(out, PASSWORD.toCharArray());
      }
      return "trustCertificateKeyStoreType=PKCS12&trustCertificateKeyStorePassword=%s&trustCertificateKeyStoreUrl=%s"
          .formatted(PASSWORD, URLEncoder.encode(file.toUri().toString(), UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "the ledger's ca.crt must contain PEM certificates; check ledger.database.caSecret", e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
