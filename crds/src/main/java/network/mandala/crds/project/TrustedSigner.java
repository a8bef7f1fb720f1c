package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import network.mandala.crds.format.Formats;

/**
 * A key or a Sigstore identity whose signed bundles the spores of a project accept. It is never
 * both, so a client that drops the newer field leaves an invalid signer, and not a laxer one.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.notBefore) || !has(self.notAfter) || self.notBefore < self.notAfter",
    message = "notBefore must be earlier than notAfter")
@ValidationRule(
    value = "has(self.publicKey) != has(self.sigstore)",
    message = "give either publicKey or sigstore")
public record TrustedSigner(
    @Required
        @Pattern(Formats.NAME)
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Unique signer name.")
        String name,
    @Pattern(Formats.ED25519_KEY)
        @Size(max = 44)
        @JsonPropertyDescription("Raw Ed25519 key in padded base64. Unset with sigstore.")
        String publicKey,
    @Size(max = 100) @JsonPropertyDescription("Apps it may sign. Empty: all.")
        List<@Size(min = 1, max = 100) String> apps,
    @Pattern(Formats.TIME) @JsonPropertyDescription("Start of validity.") String notBefore,
    @Pattern(Formats.TIME) @JsonPropertyDescription("End of validity.") String notAfter,
    @Default("false")
        @JsonPropertyDescription("Rejects its bundles and stops running ones. Default false.")
        Boolean revoked,
    @JsonPropertyDescription("If true, its bundles start only with an SBOM that it has signed.")
        Boolean requireSbom,
    @JsonPropertyDescription(
            "Trusts the bundles that this identity has signed, whatever their key.")
        SigstoreIdentity sigstore) {
  public TrustedSigner {
    apps = apps == null ? List.of() : List.copyOf(apps);
    revoked = revoked != null && revoked;
  }

  /** A key. */
  public TrustedSigner(
      String name,
      String publicKey,
      List<String> apps,
      String notBefore,
      String notAfter,
      Boolean revoked,
      Boolean requireSbom) {
    this(name, publicKey, apps, notBefore, notAfter, revoked, requireSbom, null);
  }

  /** Requires no SBOM. */
  public TrustedSigner(
      String name,
      String publicKey,
      List<String> apps,
      String notBefore,
      String notAfter,
      Boolean revoked) {
    this(name, publicKey, apps, notBefore, notAfter, revoked, null);
  }
}
