package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Who makes keyless Sigstore signatures, as the certificate names them. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SigstoreIdentity(
    @Required
        @Pattern("^https?://[!-)+-~]+$")
        @Size(max = 255)
        @JsonPropertyDescription("URL of the OpenID Connect issuer.")
        String issuer,
    @Required
        @Pattern("^([!-)+-~]+|[a-z]+://[!-)+-.0-~]+/[!-)+-~]+/[*])$")
        @Size(max = 500)
        @JsonPropertyDescription(
            "Email address or URI in the certificate. After a last slash, * matches any rest.")
        String identity) {

  /** Whether a certificate's identity is this one, or falls under its wildcard. */
  public boolean matches(SigstoreIdentity certified) {
    return issuer.equals(certified.issuer)
        && (identity.endsWith("/*")
            ? certified.identity.startsWith(identity.substring(0, identity.length() - 1))
            : identity.equals(certified.identity));
  }
}
