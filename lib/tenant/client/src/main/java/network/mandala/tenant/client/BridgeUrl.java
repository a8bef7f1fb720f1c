package network.mandala.tenant.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Where a bridge is, in one form: http or https, a host, perhaps a port, nothing else. */
public record BridgeUrl(URI uri) {
  private static final Set<String> SCHEMES = Set.of("http", "https");

  public static BridgeUrl parse(String text) {
    try {
      var uri = new URI(text.strip().replaceFirst("/+$", ""));
      if (uri.getScheme() != null
          && SCHEMES.contains(uri.getScheme())
          && uri.getHost() != null
          && uri.getRawPath().isEmpty()
          && uri.getRawQuery() == null
          && uri.getRawFragment() == null
          && uri.getRawUserInfo() == null) {
        return new BridgeUrl(uri);
      }
    } catch (URISyntaxException e) {
      throw wrong(text);
    }
    throw wrong(text);
  }

  private static TenantError wrong(String text) {
    return new TenantError(
        ErrorCode.INVALID,
        "'"
            + text
            + "' is not a bridge URL: write for example https://bridge.example.com or "
            + "http://localhost:7777");
  }

  public URI resolve(String target) {
    return URI.create(uri + target);
  }

  @Override
  public String toString() {
    return uri.toString();
  }
}
