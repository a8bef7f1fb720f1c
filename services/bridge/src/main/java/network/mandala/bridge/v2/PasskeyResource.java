package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mandala.bridge.console.ConsoleAddress;
import network.mandala.bridge.console.Passkey;
import network.mandala.bridge.console.Passkeys;
import network.mandala.bridge.console.SignIn;
import network.mandala.bridge.route.Call;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;

/** The caller's passkeys, and signing in with one. Bytes travel as Base64url. */
public record PasskeyResource(ConsoleAddress address, Passkeys passkeys, SessionResource signIn) {
  private static final int LONGEST_NAME = 100;
  private static final int LONGEST_VALUE = 12_000;

  /**
   * @param existing IDs of the caller's credentials, so that no authenticator makes a second one
   */
  private record ChallengeView(String challenge, String rpId, List<String> existing) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record PasskeyView(String id, String name, String createdAt, String lastUsedAt) {
    static PasskeyView of(Passkey passkey) {
      return new PasskeyView(
          Long.toString(passkey.id()),
          passkey.name(),
          passkey.createdAt().toString(),
          passkey.lastUsedAt() == null ? null : passkey.lastUsedAt().toString());
    }
  }

  public Reply challengeToSignIn(IncomingRequest request, Map<String, String> variables) {
    address.requireOn();
    SessionResource.fields(request).failIfAnythingIsWrong();
    return Reply.ok(new ChallengeView(passkeys.challengeToSignIn(), address.host(), List.of()));
  }

  public Reply authenticate(IncomingRequest request, Map<String, String> variables) {
    address.requireOn();
    var fields = SessionResource.fields(request);
    var assertion =
        new Passkey.Assertion(
            text(fields, "challenge", LONGEST_VALUE),
            bytes(fields, "credentialId"),
            bytes(fields, "clientDataJSON"),
            bytes(fields, "authenticatorData"),
            bytes(fields, "signature"));
    var renews = SessionResource.renews(fields);
    fields.failIfAnythingIsWrong();
    var passkey = passkeys.authenticate(assertion);
    return signIn.begin(
        passkey.identityKey(),
        SessionResource.signIn(SignIn.Method.PASSKEY, passkey.id(), request),
        renews);
  }

  public Reply challengeToAdd(Call call) {
    address.requireOn();
    new Fields(call.body()).failIfAnythingIsWrong();
    var key = call.identity().hex();
    var existing =
        passkeys.of(key).stream()
            .map(passkey -> passkey.credential().id())
            .map(Base64.getUrlEncoder().withoutPadding()::encodeToString)
            .toList();
    return Reply.ok(new ChallengeView(passkeys.challengeToAdd(key), address.host(), existing));
  }

  public Reply add(Call call) {
    address.requireOn();
    var fields = new Fields(call.body());
    var name = text(fields, "name", LONGEST_NAME);
    var attestation =
        new Passkey.Attestation(
            text(fields, "challenge", LONGEST_VALUE),
            bytes(fields, "clientDataJSON"),
            bytes(fields, "attestationObject"));
    fields.failIfAnythingIsWrong();
    var passkey = passkeys.add(call.identity().hex(), name, attestation);
    // The audit log would take an id at the top for a project's.
    return Reply.json(201, Map.of("passkey", PasskeyView.of(passkey)));
  }

  public Reply list(Call call) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    return Reply.ok(
        new Page<>(
            passkeys.of(call.identity().hex()).stream().map(PasskeyView::of).toList(), null));
  }

  public Reply delete(Call call) {
    long id = SessionResource.number(call, "passkey");
    if (!passkeys.remove(call.identity().hex(), id)) {
      throw Problem.of(ProblemType.NOT_FOUND, "You have no passkey " + id);
    }
    return Reply.ok(Map.of("removed", Long.toString(id)));
  }

  private static String text(Fields fields, String name, int longest) {
    fields.require(name);
    return fields.text(name, longest).orElse("");
  }

  private static byte[] bytes(Fields fields, String name) {
    try {
      return Base64.getUrlDecoder().decode(text(fields, name, LONGEST_VALUE));
    } catch (IllegalArgumentException e) {
      fields.wrong(name, "must be Base64url");
      return new byte[0];
    }
  }
}
