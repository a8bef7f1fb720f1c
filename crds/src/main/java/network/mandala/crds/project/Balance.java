package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import network.mandala.crds.format.Formats;

/** The money of a project, as the ledger had it at an instant. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Balance(
    @JsonPropertyDescription("Negative means debt.") Long satoshis,
    @Pattern(Formats.TIME) @JsonPropertyDescription("Time of the last change.") String asOf,
    @Size(max = 20) @JsonPropertyDescription("Time left at current usage, such as 12d.")
        String runway,
    @Min(0) @JsonPropertyDescription("Recent usage.") Long satoshisPerHour,
    @Size(max = 40)
        @JsonPropertyDescription("BSV sent here tops it up. Unset if the provider offers none.")
        String depositAddress) {
  /** Without a deposit address. */
  public Balance(Long satoshis, String asOf, String runway, Long satoshisPerHour) {
    this(satoshis, asOf, runway, satoshisPerHour, null);
  }
}
