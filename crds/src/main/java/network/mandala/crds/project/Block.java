package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The provider's decision to stop a project, whatever its balance. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Block(
    @Required
        @Size(min = 1, max = Block.MAX_REASON)
        @JsonPropertyDescription("Shown to the project's members, not to visitors.")
        String reason) {

  /** In characters. */
  public static final int MAX_REASON = 500;
}
