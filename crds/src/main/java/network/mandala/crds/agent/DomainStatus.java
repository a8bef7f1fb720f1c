package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import network.mandala.crds.format.Formats;

/** One domain of an agent, and the proof that it belongs to the project. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DomainStatus(
    @Required @Size(max = 253) @JsonPropertyDescription("The host name.") String host,
    @JsonPropertyDescription("Failed means missing for too long, or a reserved name.")
        DomainState state,
    @Pattern(Formats.TIME)
        @JsonPropertyDescription(
            "Start of continuous verification. The earliest project wins a domain.")
        String verifiedAt,
    @Pattern(Formats.TIME) @JsonPropertyDescription("When the TXT record disappeared.")
        String missingSince,
    @Pattern(Formats.TIME) @JsonPropertyDescription("Last DNS answer.") String checkedAt,
    @Size(max = 1000) @JsonPropertyDescription("Details and next step.") String message,
    @JsonPropertyDescription("Set if the operator issues it.") DomainCertificate certificate,
    @Default("Agent") @JsonPropertyDescription("Routing target. Default Agent.")
        DomainTarget leadsTo,
    @Size(max = 253) @JsonPropertyDescription("For an automatic www name, its parent domain.")
        String impliedBy,
    @JsonPropertyDescription("Set if it can be shared with another provider, or is meant to be.")
        DomainSharing sharing) {
  public DomainStatus {
    leadsTo = leadsTo == null ? DomainTarget.AGENT : leadsTo;
  }

  /** Without sharing. */
  public DomainStatus(
      String host,
      DomainState state,
      String verifiedAt,
      String missingSince,
      String checkedAt,
      String message,
      DomainCertificate certificate,
      DomainTarget leadsTo,
      String impliedBy) {
    this(
        host,
        state,
        verifiedAt,
        missingSince,
        checkedAt,
        message,
        certificate,
        leadsTo,
        impliedBy,
        null);
  }

  /** The same domain with what is known of its sharing. */
  public DomainStatus withSharing(DomainSharing newSharing) {
    return new DomainStatus(
        host,
        state,
        verifiedAt,
        missingSince,
        checkedAt,
        message,
        certificate,
        leadsTo,
        impliedBy,
        newSharing);
  }

  /** Whether the challenges of another provider are answered for it. */
  public boolean sharesChallenges() {
    return sharing != null && sharing.sharedWith() != null;
  }

  /** The same domain with what is known of its certificate. */
  public DomainStatus with(DomainCertificate newCertificate) {
    return new DomainStatus(
        host,
        state,
        verifiedAt,
        missingSince,
        checkedAt,
        message,
        newCertificate,
        leadsTo,
        impliedBy,
        sharing);
  }
}
