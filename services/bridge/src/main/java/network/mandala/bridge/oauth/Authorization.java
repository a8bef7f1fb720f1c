package network.mandala.bridge.oauth;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationErrorResponse;
import com.nimbusds.oauth2.sdk.AuthorizationRequest;
import com.nimbusds.oauth2.sdk.AuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ResponseMode;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.Issuer;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.tenant.api.request.TenantRole;

/**
 * A valid request for a grant, about which its person has yet to decide.
 *
 * @param resource in its canonical form
 */
public record Authorization(
    AuthorizationRequest request, String clientName, String resource, Issuer issuer) {
  /** The roles of a grant for the bridge's MCP server, from the lowest. */
  public enum GrantRole {
    VIEWER,
    DEPLOYER,
    ADMIN
  }

  /** The host that publishes the client's metadata document, if it has one. */
  public Optional<String> clientHost() {
    return Optional.of(request.getClientID().getValue())
        .filter(ClientDocuments::isUrl)
        .map(id -> URI.create(id).getHost());
  }

  public String redirectHost() {
    return request.getRedirectionURI().getHost();
  }

  public boolean isLoopback() {
    return RedirectUris.isLoopback(request.getRedirectionURI());
  }

  /** The lowest role among the scopes. Other scopes are ignored. */
  public TenantRole suggestedRole() {
    var scope = Objects.requireNonNullElseGet(request.getScope(), Scope::new);
    return Stream.of(GrantRole.values())
        .map(role -> TenantRole.valueOf(role.name()))
        .filter(role -> scope.contains(role.toString()))
        .findFirst()
        .orElse(TenantRole.DEPLOYER);
  }

  public URI denial() {
    return new AuthorizationErrorResponse(
            request.getRedirectionURI(),
            OAuth2Error.ACCESS_DENIED,
            request.getState(),
            issuer,
            ResponseMode.QUERY)
        .toURI();
  }

  URI approval(String code) {
    return new AuthorizationSuccessResponse(
            request.getRedirectionURI(),
            new AuthorizationCode(code),
            null,
            request.getState(),
            issuer,
            ResponseMode.QUERY)
        .toURI();
  }

  /** The grant's name in lists. It keeps the end of a long host, which says whose that is. */
  String label() {
    var host = redirectHost();
    return "%s (%s)"
        .formatted(
            clientName, host.length() <= 37 ? host : "..." + host.substring(host.length() - 34));
  }
}
