package network.mandala.operator.agent.decide.release;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.reference.SecretKey;

/**
 * How a release finds databases and other agents.
 *
 * @param values variables as a container takes them, with $(NAME) for each of the secrets
 * @param rotations empty, but in releases from before {@link PodCredentials}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Connections(
    Map<String, String> values,
    Map<String, SecretKey> secrets,
    Map<String, String> rotations,
    Map<String, String> hostAliases) {
  public static final Connections NONE = new Connections(null, null, null, null);

  public Connections {
    values = sorted(values);
    secrets = sorted(secrets);
    rotations = sorted(rotations);
    hostAliases = sorted(hostAliases);
  }

  private static <V> Map<String, V> sorted(Map<String, V> map) {
    return map == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(map));
  }
}
