package network.mandala.peer.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The variables that begin with MVP_NODE_. An empty one counts as unset. */
final class Environment {
  private static final String CONFIG = Setting.PREFIX + "CONFIG";
  private static final Map<String, String> OPPOSITE =
      Map.of("true", "false", "1", "false", "false", "true", "0", "true");

  private final Map<String, String> variables = new TreeMap<>();
  private final Map<String, Setting> settings = new HashMap<>();
  private final Map<String, Setting> negations = new HashMap<>();

  Environment(Map<String, String> all) {
    all.forEach(
        (name, value) -> {
          if (name.startsWith(Setting.PREFIX) && !value.isBlank()) {
            variables.put(name, value.strip());
          }
        });
    for (var setting : Setting.values()) {
      setting.variables().forEach(name -> settings.put(name, setting));
      if (setting.rule().shape() == Rule.Shape.SWITCH) {
        negations.put(Setting.variable(setting.negatedOption()), setting);
      }
    }
  }

  Optional<String> configFile() {
    return Optional.ofNullable(variables.get(CONFIG));
  }

  List<Assignment> assignments() {
    var all = new ArrayList<Assignment>();
    variables.forEach(
        (name, value) -> {
          if (settings.containsKey(name)) {
            all.add(
                Assignment.ofText(settings.get(name), Assignment.Source.ENVIRONMENT, name, value));
          } else if (negations.containsKey(name)) {
            var opposite = OPPOSITE.getOrDefault(value.toLowerCase(Locale.ROOT), value);
            all.add(
                Assignment.ofText(
                    negations.get(name), Assignment.Source.ENVIRONMENT, name, opposite));
          }
        });
    return all;
  }

  List<String> unknown() {
    return variables.keySet().stream()
        .filter(
            name ->
                !name.equals(CONFIG) && !settings.containsKey(name) && !negations.containsKey(name))
        .toList();
  }
}
