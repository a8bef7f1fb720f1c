package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import network.mandala.crds.format.Formats;

/** The price of a path and of everything below it. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PathPrice(
    @Required
        @Pattern(Formats.URL_PATH)
        @Size(min = 1, max = 200)
        @JsonPropertyDescription("Covers the path and everything below it.")
        String path,
    @Required @Min(0) @Max(PathPrice.MAX_SATOSHIS) @JsonPropertyDescription("For each call.")
        Long satoshis) {
  static final long MAX_SATOSHIS = 100_000_000;
}
