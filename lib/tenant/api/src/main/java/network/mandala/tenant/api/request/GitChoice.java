package network.mandala.tenant.api.request;

import network.mandala.crds.agent.Previews;
import network.mandala.tenant.api.error.TenantError;

/** A repository to follow. What is null stays as it was for the same address. */
public record GitChoice(
    String url, String revision, String token, Integer pollSeconds, Previews previews) {
  public GitChoice {
    TenantError.require(
        url != null && url.matches("https?://[^/@\\s]+/\\S+"),
        "a repository needs an https:// address without a password; SSH is not supported, so give a token with --git-token");
  }

  @Override
  public String toString() {
    return url;
  }
}
