package network.mandala.operator.sigstore;

import dev.sigstore.KeylessVerificationException;
import dev.sigstore.KeylessVerifier;
import dev.sigstore.VerificationOptions;
import dev.sigstore.bundle.Bundle;
import dev.sigstore.bundle.BundleParseException;
import dev.sigstore.strings.StringMatcher;
import dev.sigstore.trustroot.SigstoreConfigurationException;
import dev.sigstore.trustroot.SigstoreTrustedRoot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.crds.project.SigstoreIdentity;

/**
 * Finds out who signed a file, from the signature and a trusted root alone. Thread-safe.
 *
 * <p>The trusted root ships with the release, because renewing it by TUF would make the operator
 * depend on an outside service.
 */
public final class SigstoreVerifier {
  private final KeylessVerifier verifier;

  /**
   * @param trustedRoot the JSON of a trusted root; empty for that of Sigstore's public instance
   * @throws IllegalArgumentException if it is none
   */
  public SigstoreVerifier(String trustedRoot) {
    try (var json = open(trustedRoot)) {
      var root = SigstoreTrustedRoot.from(json);
      if (root.getCAs().isEmpty() || root.getTLogs().isEmpty() || root.getCTLogs().isEmpty()) {
        throw new IllegalArgumentException("it needs certificateAuthorities, tlogs and ctlogs");
      }
      verifier = KeylessVerifier.builder().trustedRootProvider(() -> root).build();
    } catch (IOException
        | GeneralSecurityException
        | SigstoreConfigurationException
        | RuntimeException e) {
      throw new IllegalArgumentException(
          "spores.sigstoreTrustedRoot must be the content of a trusted_root.json: "
              + e.getMessage(),
          e);
    }
  }

  private static InputStream open(String trustedRoot) {
    return trustedRoot.isEmpty()
        ? SigstoreVerifier.class.getResourceAsStream("trusted_root.json")
        : new ByteArrayInputStream(trustedRoot.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the signer, whom the caller may or may not trust.
   *
   * @param signature the JSON that Sigstore calls a bundle
   * @param sha256 of the signed file, in hex
   * @throws InvalidSignature for any fault of the signature
   */
  public SigstoreIdentity verify(byte[] signature, String sha256) {
    var issuer = new AtomicReference<String>();
    var identity = new AtomicReference<String>();
    var anybody =
        VerificationOptions.CertificateMatcher.fulcio()
            .issuer(recordIn(issuer))
            .subjectAlternativeName(recordIn(identity))
            .build();
    try {
      var bundle = Bundle.from(new StringReader(new String(signature, StandardCharsets.UTF_8)));
      if (bundle.getMessageSignature().isEmpty()) {
        throw new KeylessVerificationException("it is an attestation, and not a file's signature");
      }
      verifier.verify(
          HexFormat.of().parseHex(sha256),
          bundle,
          VerificationOptions.builder().addCertificateMatchers(anybody).build());
      requireTimelySigning(bundle);
      return new SigstoreIdentity(issuer.get(), identity.get());
    } catch (BundleParseException | KeylessVerificationException e) {
      throw new InvalidSignature(e.getMessage(), e);
    } catch (RuntimeException e) {
      // The library reports much malformed input with unchecked exceptions.
      throw new InvalidSignature("it is malformed", e);
    }
  }

  /** The library reads a certificate's identity only to match it. */
  private static StringMatcher recordIn(AtomicReference<String> found) {
    return value -> {
      found.set(value);
      return true;
    };
  }

  /**
   * Before version 2.1, the library checks the log's signature of its time, but does not compare
   * that time with the certificate. A leaked key could then sign forever. It does compare RFC 3161
   * timestamps. Of several log entries, it verifies only the first.
   */
  private static void requireTimelySigning(Bundle bundle) throws KeylessVerificationException {
    var entry = bundle.getEntries().getFirst();
    if (entry.getVerification().getSignedEntryTimestamp() == null) {
      if (bundle.getTimestamps().isEmpty()) {
        throw new KeylessVerificationException("its first log entry has no signed time");
      }
      return;
    }
    var certificate = (X509Certificate) bundle.getCertPath().getCertificates().getFirst();
    var logged = entry.getIntegratedTimeInstant();
    if (logged.isBefore(certificate.getNotBefore().toInstant())
        || logged.isAfter(certificate.getNotAfter().toInstant())) {
      throw new KeylessVerificationException("it was logged while its certificate was not valid");
    }
  }
}
