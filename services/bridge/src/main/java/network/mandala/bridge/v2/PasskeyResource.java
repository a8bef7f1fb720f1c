package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.Base64;
import java.util.List;
import network.mandala.bridge.console.ConsoleAddress;
import network.mandala.bridge.console.Passkey;
import network.mandala.bridge.console.Passkeys;
import network.mandala.bridge.console.SignIn;
import network.mandala.bridge.route.Call;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;

/** The caller's passkeys, and signing in with one. Bytes travel as Base64url. */
public record PasskeyResource(ConsoleAddress address, Passkeys passkeys, SessionResource signIn) {
  record PasskeyChallenge(
      @JsonPropertyDescription("Base64url; valid once, for five minutes.") String challenge,
      String rpId,
      @JsonPropertyDescription(
              "Credential IDs to exclude, so that no authenticator makes a second one.")
          List<String> existing) {}

  record PasskeyAssertion(
      @Size(max = Fields.LONGEST_BASE64URL) String challenge,
      @Fields.Base64Url byte[] credentialId,
      @Fields.Base64Url byte[] clientDataJSON,
      @Fields.Base64Url byte[] authenticatorData,
      @Fields.Base64Url byte[] signature,
      @Omittable(SessionResource.RENEWS) @Size(max = SessionResource.LONGEST_TOKEN)
          String renews) {}

  record NewPasskey(
      @Size(max = 100) String name,
      @Size(max = Fields.LONGEST_BASE64URL) String challenge,
      @Fields.Base64Url byte[] clientDataJSON,
      @Fields.Base64Url byte[] attestationObject) {}

  /** The audit log would take an id at the top for a project's. */
  record AddedPasskey(PasskeyView passkey) {}

  record PasskeyView(
      String id, String name, @DateTime String createdAt, @Omittable @DateTime String lastUsedAt) {
    static PasskeyView of(Passkey passkey) {
      return new PasskeyView(
          Long.toString(passkey.id()),
          passkey.name(),
          passkey.createdAt().toString(),
          passkey.lastUsedAt() == null ? null : passkey.lastUsedAt().toString());
    }
  }

  @Route(value = "POST /v2/sign-in/challenges", open = true)
  @Route.Doc("Get a challenge for signing in with a passkey.")
  @Route.Refuses(status = 501, when = "The console is off.")
  PasskeyChallenge createSignInChallenge(Fields<Empty> body) {
    address.requireOn();
    body.read();
    return new PasskeyChallenge(passkeys.challengeToSignIn(), address.host(), List.of());
  }

  @Route(value = "POST /v2/sign-in/passkey", open = true)
  @Route.Doc("Sign in with a passkey.")
  @Route.Success(status = 201)
  @Route.Refuses(status = 501, when = "The console is off.")
  WithHeader<SessionResource.NewSession> signInWithPasskey(
      IncomingRequest request, Fields<PasskeyAssertion> in) {
    address.requireOn();
    var body = in.read();
    var assertion =
        new Passkey.Assertion(
            body.challenge(),
            body.credentialId(),
            body.clientDataJSON(),
            body.authenticatorData(),
            body.signature());
    var passkey = passkeys.authenticate(assertion);
    return signIn.begin(
        passkey.identityKey(),
        SessionResource.signIn(SignIn.Method.PASSKEY, passkey.id(), request),
        body.renews());
  }

  @Route(value = "POST /v2/passkeys/challenges", reads = true)
  @Route.Doc("Get a challenge for adding a passkey.")
  @Route.Refuses(status = 501, when = "The console is off.")
  PasskeyChallenge createPasskeyChallenge(Call call, Fields<Empty> body) {
    address.requireOn();
    body.read();
    var key = call.identity().hex();
    var existing =
        passkeys.of(key).stream()
            .map(passkey -> passkey.credential().id())
            .map(Base64.getUrlEncoder().withoutPadding()::encodeToString)
            .toList();
    return new PasskeyChallenge(passkeys.challengeToAdd(key), address.host(), existing);
  }

  @Route("POST /v2/passkeys")
  @Route.Doc("Add a passkey.")
  @Route.Success(status = 201)
  @Route.Refuses(status = 501, when = "The console is off.")
  AddedPasskey addPasskey(Call call, Fields<NewPasskey> in) {
    address.requireOn();
    var body = in.read();
    var attestation =
        new Passkey.Attestation(body.challenge(), body.clientDataJSON(), body.attestationObject());
    var passkey = passkeys.add(call.identity().hex(), body.name(), attestation);
    return new AddedPasskey(PasskeyView.of(passkey));
  }

  @Route("GET /v2/passkeys")
  @Route.Doc("List your passkeys.")
  Page<PasskeyView> listPasskeys(Call call, Parameters.None query) {
    return new Page<>(
        passkeys.of(call.identity().hex()).stream().map(PasskeyView::of).toList(), null);
  }

  @Route("DELETE /v2/passkeys/:passkey")
  @Route.Doc(
      "Remove a passkey. Every session that it began or renewed ends, also that of this request.")
  RemovedCredential removePasskey(Call call) {
    long id = SessionResource.number(call, "passkey");
    if (!passkeys.remove(call.identity().hex(), id)) {
      throw Problem.notFound("You have no passkey " + id);
    }
    return new RemovedCredential(Long.toString(id));
  }
}
