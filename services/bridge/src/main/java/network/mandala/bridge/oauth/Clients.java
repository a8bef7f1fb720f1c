package network.mandala.bridge.oauth;

import com.nimbusds.oauth2.sdk.AbstractOptionallyIdentifiedRequest;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.PlainClientSecret;
import com.nimbusds.oauth2.sdk.client.ClientMetadata;
import com.nimbusds.oauth2.sdk.client.RegistrationError;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.runtime.AddressRules;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;
import org.apache.hc.core5.ssl.SSLContexts;

/**
 * Registers clients (RFC 7591) and finds them. Nothing is stored: a client's ID is its
 * registration, or the URL of its metadata document.
 *
 * <p>The ID is not signed, so it outlasts a rotation of keys. Whoever changes it gets another
 * client, which they could have registered anyway, and which has none of the first one's grants.
 */
public final class Clients {
  private static final int MAX_BODY_BYTES = 16 << 10;
  private static final int MAX_ID = 2000;
  private static final String SECRET_HASH = "secret_hash";

  static final List<ClientAuthenticationMethod> AUTH_METHODS =
      List.of(
          ClientAuthenticationMethod.NONE,
          ClientAuthenticationMethod.CLIENT_SECRET_POST,
          ClientAuthenticationMethod.CLIENT_SECRET_BASIC);

  private final ClientDocuments documents =
      new ClientDocuments(
          new AddressRules(List.of()), SSLContexts::createDefault, Duration.ofSeconds(10));

  public static Reply register(IncomingRequest request) {
    var metadata = Client.parseMetadata(request.body().bytes(MAX_BODY_BYTES));
    var client = Client.of(metadata);
    var method =
        Optional.ofNullable(metadata.getTokenEndpointAuthMethod())
            .filter(AUTH_METHODS::contains)
            .orElse(ClientAuthenticationMethod.NONE);
    var registration =
        Json.object()
            .put("client_name", client.name())
            .putPOJO("redirect_uris", client.redirectUris());
    var answer = registration.deepCopy();
    if (!method.equals(ClientAuthenticationMethod.NONE)) {
      var secret = Secrets.random();
      registration.put(SECRET_HASH, Secrets.hash(secret));
      answer.put("client_secret", secret).put("client_secret_expires_at", 0);
    }
    registration.put("nonce", Secrets.random().substring(0, 16));
    var id = Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(registration));
    OAuthError.require(
        id.length() <= MAX_ID,
        RegistrationError.INVALID_REDIRECT_URI,
        "redirect_uris is too long: keep it within 1,000 characters");
    answer.put("client_id", id).put("token_endpoint_auth_method", method.getValue());
    answer.putArray("grant_types").add("authorization_code").add("refresh_token");
    answer.putArray("response_types").add("code");
    return Reply.json(201, answer);
  }

  Client load(String id, String callerAddress) {
    return ClientDocuments.isUrl(id)
        ? documents.load(id, callerAddress)
        : Client.of(registration(id));
  }

  /** Returns the client's ID. A client that was given a secret must send it. */
  static String authenticate(AbstractOptionallyIdentifiedRequest request) {
    var proof = request.getClientAuthentication();
    var id = proof == null ? request.getClientID() : proof.getClientID();
    OAuthError.require(
        id != null, OAuth2Error.INVALID_CLIENT, "The parameter client_id is missing");
    var expected =
        ClientDocuments.isUrl(id.getValue())
            ? null
            : registration(id.getValue()).getCustomField(SECRET_HASH);
    OAuthError.require(
        expected == null
            || (proof instanceof PlainClientSecret given
                && expected.equals(Secrets.hash(given.getClientSecret().getValue()))),
        OAuth2Error.INVALID_CLIENT,
        "The client's secret is missing or wrong");
    return id.getValue();
  }

  private static ClientMetadata registration(String id) {
    try {
      return Client.parseMetadata(Base64.getUrlDecoder().decode(id));
    } catch (IllegalArgumentException | OAuthError _) {
      throw new OAuthError(
          OAuth2Error.INVALID_CLIENT,
          "The client_id is unknown: register at /oauth/register, or use the https URL of a metadata document");
    }
  }
}
