package network.mandala.gateway.standalone;

import java.util.LinkedHashMap;
import java.util.Map;

/** What is wrong with the settings, as lines of {@code NAME: what it must be}. */
final class Problems {
  private final Map<String, String> byName = new LinkedHashMap<>();

  /** Keeps a name's first problem: later ones follow from it. */
  void add(String problem) {
    byName.putIfAbsent(problem.split(":", 2)[0], problem);
  }

  boolean names(String variable) {
    return byName.containsKey(variable);
  }

  void failIfAny() {
    if (!byName.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", byName.values()));
    }
  }
}
