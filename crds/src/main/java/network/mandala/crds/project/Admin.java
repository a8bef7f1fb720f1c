package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import network.mandala.crds.format.Formats;

/** An identity key and what it may do. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Admin(
    @Required
        @Pattern(Formats.IDENTITY_KEY)
        @Size(max = 66)
        @JsonPropertyDescription("Compressed secp256k1 public key, in lowercase hex.")
        String identityKey,
    @Default("admin")
        @JsonPropertyDescription(
            "Viewers read. Admins do everything except change owners and delete the project."
                + " Default admin.")
        Role role,
    @Size(max = 66)
        @JsonPropertyDescription(
            "Who added the key, until it accepts. Until then it reaches the project only by ID, and the project counts toward none of its limits. Unset: accepted.")
        String invitedBy) {
  public Admin {
    role = role == null ? Role.ADMIN : role;
  }

  /** A member who has accepted. */
  public Admin(String identityKey, Role role) {
    this(identityKey, role, null);
  }

  /** Whether the key created the project, accepted its invitation, or was added by the provider. */
  public boolean hasAccepted() {
    return invitedBy == null || invitedBy.isEmpty();
  }
}
