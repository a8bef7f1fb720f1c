package network.mandala.tenant.api.archive;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The secrets of one agent. */
public record ArchivedSecrets(
    @JsonPropertyDescription("Values by name.") Map<String, String> given,
    @JsonPropertyDescription("The values of spec.generatedSecrets.") Map<String, String> generated,
    @JsonPropertyDescription("The contents of build.npmrc and build.pipConf, as npmrc and pipConf.")
        Map<String, String> build,
    @JsonPropertyDescription("The names of given secrets whose values the import must be told.")
        List<String> missing) {

  public ArchivedSecrets {
    given = sorted(given);
    generated = sorted(generated);
    build = sorted(build);
    missing = missing == null ? List.of() : List.copyOf(missing);
  }

  private static Map<String, String> sorted(Map<String, String> values) {
    return values == null
        ? Map.of()
        : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(values)));
  }

  @Override
  public String toString() {
    return "***";
  }
}
