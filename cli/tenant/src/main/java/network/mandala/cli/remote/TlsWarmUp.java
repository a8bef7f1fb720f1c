package network.mandala.cli.remote;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;

/**
 * A process's first TLS handshake computes a table for the curve P-256, a tenth of a short command.
 * Another core can do that while the command reads its configuration.
 */
public final class TlsWarmUp {
  private TlsWarmUp() {}

  /** Returns at once. */
  public static void start() {
    Thread.ofPlatform().daemon().name("tls-warm-up").start(TlsWarmUp::computeTable);
  }

  private static void computeTable() {
    try {
      var keys = KeyPairGenerator.getInstance("EC");
      keys.initialize(new ECGenParameterSpec("secp256r1"));
      var _ = keys.generateKeyPair();
    } catch (GeneralSecurityException _) {
      // A handshake that needs the curve reports this.
    }
  }
}
