package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What others pay for a call of an agent. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.paths) || self.paths.all(p, self.paths.exists_one(q, q.path == p.path || q.path == p.path + '/'))",
    message = "price.paths lists a path twice; /a and /a/ are the same")
public record CallPrice(
    @Min(0)
        @Max(CallPrice.MAX_SATOSHIS)
        @JsonPropertyDescription("For each call that no entry of paths covers. Unset: 0.")
        Long satoshis,
    @Size(max = 20) @JsonPropertyDescription("Prices by path. The longest match applies.")
        List<PathPrice> paths) {
  public static final long MAX_SATOSHIS = PathPrice.MAX_SATOSHIS;

  public CallPrice {
    paths = paths == null ? List.of() : List.copyOf(paths);
  }
}
