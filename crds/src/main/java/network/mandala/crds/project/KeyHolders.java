package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;

/** What those who use a project with a key get through the signed bridge. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record KeyHolders(
    @Default("false")
        @JsonPropertyDescription(
            "Shows secret-looking variables to owners and admins in the signed API. Default"
                + " false.")
        Boolean revealSecrets,
    @Default("false")
        @JsonPropertyDescription(
            "Passes SERVER_PRIVATE_KEY and NETWORK to pods, and funds that key once. The"
                + " bridge creates the key, then sets this. Default false.")
        Boolean blockchainFunding,
    @JsonPropertyDescription(
            "Creates the namespace before the first deposit. The bridge sets this to store a key or variables.")
        Boolean earlyNamespace) {
  public KeyHolders {
    revealSecrets = revealSecrets != null && revealSecrets;
    blockchainFunding = blockchainFunding != null && blockchainFunding;
  }

  /** Without asking for an early namespace. One that exists stays. */
  public KeyHolders(Boolean revealSecrets, Boolean blockchainFunding) {
    this(revealSecrets, blockchainFunding, null);
  }

  /** Nothing is shown or paid. */
  public static KeyHolders standard() {
    return new KeyHolders(null, null);
  }
}
