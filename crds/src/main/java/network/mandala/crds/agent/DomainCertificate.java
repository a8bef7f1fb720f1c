package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import network.mandala.crds.format.Formats;

/** The certificate that the operator issued for a domain. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DomainCertificate(
    @Size(max = 253) @JsonPropertyDescription("Secret with the certificate.") String secret,
    @Pattern(Formats.TIME) @JsonPropertyDescription("Expiry time.") String expiresAt,
    @Pattern(Formats.TIME) @JsonPropertyDescription("Renewal time.") String renewsAt,
    @Size(max = 1000) @JsonPropertyDescription("What blocks issuance.") String message) {

  /** Whether it is issued and has not expired. */
  public boolean isValidAt(Instant time) {
    return secret != null && (expiresAt == null || time.isBefore(Instant.parse(expiresAt)));
  }
}
