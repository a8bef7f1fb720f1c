package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What a tenant is allowed and how it pays. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.network == oldSelf.network",
    message =
        "network cannot be changed: the balance is in its satoshis; create another"
            + " Project for the other network")
@ValidationRule(
    value =
        "!has(self.admins) || self.admins.size() == 0 || self.admins.exists(a, a.role == 'owner')",
    message = "admins needs at least one entry with role owner, or must be empty")
public record ProjectSpec(
    @Size(max = 100) @JsonPropertyDescription("Unset: the resource name.") String displayName,
    @Default("main")
        @JsonPropertyDescription("Blockchain network of the balance. Default main. Immutable.")
        Network network,
    @Size(max = 100)
        @JsonPropertyDescription("Keys with access to the signed API. Needs an owner unless empty.")
        List<Admin> admins,
    @Default("{}")
        @JsonPropertyDescription(
            "Totals, including builds. Lowering them keeps existing pods and volumes.")
        Quota quota,
    @Default("{}") @JsonPropertyDescription("Low-balance policy.") Funding funding,
    @Default("{}") @JsonPropertyDescription("Pod isolation.") Isolation isolation,
    @Size(max = 100)
        @JsonPropertyDescription("Keys and Sigstore identities whose bundles may run as Spores.")
        List<TrustedSigner> trustedSigners,
    @Default("{}") @JsonPropertyDescription("Signed API settings.") KeyHolders bridge,
    @JsonPropertyDescription(
            "Set by the provider: stops workloads, routes, API keys and tokens, and keeps the data. Unset: not blocked.")
        Block block) {
  public ProjectSpec {
    network = network == null ? Network.MAIN : network;
    admins = admins == null ? List.of() : List.copyOf(admins);
    quota = quota == null ? Quota.standard() : quota;
    funding = funding == null ? Funding.standard() : funding;
    isolation = isolation == null ? Isolation.standard() : isolation;
    trustedSigners = trustedSigners == null ? List.of() : List.copyOf(trustedSigners);
    bridge = bridge == null ? KeyHolders.standard() : bridge;
  }

  /** Without a block. */
  public ProjectSpec(
      String displayName,
      Network network,
      List<Admin> admins,
      Quota quota,
      Funding funding,
      Isolation isolation,
      List<TrustedSigner> trustedSigners,
      KeyHolders bridge) {
    this(displayName, network, admins, quota, funding, isolation, trustedSigners, bridge, null);
  }

  /** As the bridge finds it when nobody has asked for more. */
  public ProjectSpec(
      String displayName,
      Network network,
      List<Admin> admins,
      Quota quota,
      Funding funding,
      Isolation isolation,
      List<TrustedSigner> trustedSigners) {
    this(displayName, network, admins, quota, funding, isolation, trustedSigners, null);
  }

  /** The spec of a project that names nothing. */
  public static ProjectSpec standard() {
    return new ProjectSpec(null, null, null, null, null, null, null);
  }
}
