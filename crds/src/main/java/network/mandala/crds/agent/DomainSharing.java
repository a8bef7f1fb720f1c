package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** How a domain is shared with another provider, so that both get certificates for it. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DomainSharing(
    @Size(max = 48)
        @JsonPropertyDescription(
            "This provider's ACME account, for the other provider's spec.sharedDomains. It is public.")
        String account,
    @Size(max = 48) @JsonPropertyDescription("The account whose challenges are answered here.")
        String sharedWith,
    @Size(max = 1000) @JsonPropertyDescription("What blocks sharing.") String message) {

  /** A thumbprint may begin with a hyphen, which a command line would take for an option. */
  public static final String PREFIX = "acme:";

  /** The prefix and the SHA-256 thumbprint of an account's key (RFC 7638). */
  public static final String ACCOUNT = "^" + PREFIX + "[A-Za-z0-9_-]{43}$";

  /** Why an installation has no account to show. */
  public static final String NOT_OFFERED =
      "This provider cannot share a domain. Its operator must verify domains and order their certificates itself, without cert-manager or a Gateway.";

  /** Why a domain is not shared with the provider that it is at. */
  public static final String OWN_ACCOUNT =
      "That is this provider's own account. Share the domain with the account that the other provider shows.";
}
