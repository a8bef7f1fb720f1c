package network.mandala.tenant.service.push;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.source.application.SecretNames;

/** Warns of secrets that are given in the open. */
public final class SecretWarning {
  private SecretWarning() {}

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
