package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What others pay for a call of an agent. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CallPrice(
    @Min(0)
        @Max(CallPrice.MAX_SATOSHIS)
        @JsonPropertyDescription("For each call that no entry of paths covers. Unset: 0.")
        Long satoshis,
    @Size(max = 20) @JsonPropertyDescription("Prices by path. The longest match applies.")
        List<PathPrice> paths) {
  public static final long MAX_SATOSHIS = 100_000_000;

  public CallPrice {
    paths = paths == null ? List.of() : List.copyOf(paths);
  }
}
