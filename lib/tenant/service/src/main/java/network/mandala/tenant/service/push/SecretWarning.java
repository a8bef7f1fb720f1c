package network.mandala.tenant.service.push;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mandala.source.detect.variable.SecretNames;
import network.mandala.source.detect.variable.SecretPurpose;

/** Warns of secrets that are given in the open. */
public final class SecretWarning {
  private SecretWarning() {}

  /**
   * A manifest is often committed. Its values stay, because its author has stated them.
   *
   * @param given the names that options override
   */
  static Optional<String> ofManifest(Map<String, String> variables, Predicate<String> given) {
    var names =
        variables.keySet().stream()
            .filter(given.negate())
            .filter(name -> SecretPurpose.guardsProgram(name, variables.get(name)))
            .sorted()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: everybody who reads agent-manifest.json knows %s; if the file is shared, write {\"secret\": true} there, and give the value with --secret"
                .formatted(String.join(", ", names)));
  }

  /** One line for a person; empty: nothing looks secret. */
  public static Optional<String> warning(Map<String, String> variables) {
    var names =
        new TreeMap<>(variables)
            .entrySet().stream()
                .filter(variable -> SecretNames.isSecret(variable.getKey(), variable.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: everybody who may see the agent can read %s; to keep a value secret, use --secret (or --secret-file)"
                .formatted(String.join(", ", names)));
  }
}
