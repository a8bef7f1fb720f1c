package network.mandala.bridge.console;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import network.mandala.runtime.http.Refusal;

/**
 * WebAuthn's checks (sections 7.1 and 7.2), with the exact origin and user verification. Any make
 * of authenticator is accepted, so attestations are not checked. Thread-safe.
 */
final class PasskeyVerifier {
  private final ObjectConverter converter = new ObjectConverter();
  private final WebAuthnManager manager = WebAuthnManager.createNonStrictWebAuthnManager(converter);
  private final AttestedCredentialDataConverter credentials =
      new AttestedCredentialDataConverter(converter);
  private final ConsoleAddress address;

  PasskeyVerifier(ConsoleAddress address) {
    this.address = address;
  }

  /** Refuses with 400. */
  Passkey.Credential verify(Passkey.Attestation given) {
    try {
      var authenticator =
          manager
              .verify(
                  new RegistrationRequest(given.attestationObject(), given.clientDataJson()),
                  new RegistrationParameters(server(given.challenge()), null, true, true))
              .getAttestationObject()
              .getAuthenticatorData();
      var data = authenticator.getAttestedCredentialData();
      return new Passkey.Credential(
          data.getCredentialId(), credentials.convert(data), authenticator.getSignCount());
    } catch (RuntimeException e) {
      throw refused(400, e);
    }
  }

  /** Returns the new signature count. Refuses with 401. */
  long verify(Passkey.Assertion given, Passkey.Credential stored) {
    try {
      var data = credentials.convert(stored.data());
      var known =
          new CredentialRecordImpl(
              null, true, null, null, stored.signCount(), data, null, null, null, null);
      return manager
          .verify(
              new AuthenticationRequest(
                  given.credentialId(),
                  given.authenticatorData(),
                  given.clientDataJson(),
                  given.signature()),
              new AuthenticationParameters(server(given.challenge()), known, null, true, true))
          .getAuthenticatorData()
          .getSignCount();
    } catch (RuntimeException e) {
      throw refused(401, e);
    }
  }

  private ServerProperty server(String challenge) {
    return ServerProperty.builder()
        .origin(new Origin(address.origin()))
        .rpId(address.host())
        .challenge(new DefaultChallenge(challenge))
        .build();
  }

  /** The library reports malformed bytes with exceptions of several types, some from the JDK. */
  private Refusal refused(int status, RuntimeException cause) {
    return Refusal.of(
        status,
        "The passkey was refused (%s): use it at %s, with its PIN or fingerprint"
            .formatted(
                cause.getClass().getSimpleName().replace("Exception", ""), address.origin()));
  }
}
