package network.mandala.bridge.console;

import java.time.Instant;
import network.mandala.runtime.http.Refusal;

/**
 * A passkey that signs in as an identity key.
 *
 * @param lastUsedAt null: never
 */
public record Passkey(
    long id,
    String identityKey,
    String name,
    Credential credential,
    Instant createdAt,
    Instant lastUsedAt) {

  static Refusal unknown() {
    return Refusal.of(
        401,
        "This passkey was removed or never added: sign in with your key file or"
            + " 'mandala console', and add one");
  }

  /**
   * What the authenticator told us.
   *
   * @param data WebAuthn's attested credential data, which holds the public key
   * @param signCount stays 0 with authenticators that do not count
   */
  public record Credential(byte[] id, byte[] data, long signCount) {}

  /** The result of {@code navigator.credentials.create}. */
  public record Attestation(String challenge, byte[] clientDataJson, byte[] attestationObject) {}

  /** The result of {@code navigator.credentials.get}. */
  public record Assertion(
      String challenge,
      byte[] credentialId,
      byte[] clientDataJson,
      byte[] authenticatorData,
      byte[] signature) {}
}
