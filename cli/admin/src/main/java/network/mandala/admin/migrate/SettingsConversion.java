package network.mandala.admin.migrate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.LaterVariables;
import network.mandala.legacy.LegacySettings;
import network.mandala.legacy.MandalaNodeVariables;
import network.mandala.legacy.Variable;

/** Finds which older systems a set of variables belongs to, and converts it. Pure. */
final class SettingsConversion {
  private static final List<Variable<?>> FED_AI = both(FedAiVariables.ALL, LaterVariables.FED_AI);
  private static final List<Variable<?>> MANDALA_NODE =
      both(MandalaNodeVariables.ALL, LaterVariables.MANDALA_NODE);

  /** A line of base64 that ends in = reads as a variable too, and may be part of a key. */
  private static final String PRINTABLE_NAME = "(?=.{1,64}$)(\\w*_\\w*|[A-Z]{1,12})";

  private SettingsConversion() {}

  /**
   * @return empty if no variable is one of theirs
   * @throws network.mandala.legacy.InvalidSettings with all wrong variables
   */
  static Optional<MigratedSettings> of(Map<String, String> variables) {
    boolean isFedAi = setsAny(variables, FedAiVariables.ALL);
    boolean isMandalaNode = setsAny(variables, MandalaNodeVariables.ALL);
    if (!isFedAi && !isMandalaNode) {
      return Optional.empty();
    }
    var table =
        both(
            isFedAi ? FED_AI : List.of(),
            isMandalaNode ? MANDALA_NODE : List.of(MandalaNodeVariables.LOG_LEVEL));
    var given = new HashMap<>(variables);
    given.remove(FedAiVariables.ROUTER_ENDPOINT.name(), FedAiVariables.NO_ROUTER);
    var settings = LegacySettings.parse(table, given);
    var values = new ValuesBuilder(settings);
    if (isMandalaNode) {
      MandalaNodeValues.addTo(values, settings);
    }
    if (isFedAi) {
      FedAiValues.addTo(values, settings);
    }
    table.stream().filter(settings::isSet).forEach(values::carry);
    var unknown = new ArrayList<>(variables.keySet());
    unknown.removeAll(table.stream().map(Variable::name).toList());
    unknown.stream()
        .filter(name -> !variables.get(name).isBlank())
        .map(name -> name.matches(PRINTABLE_NAME) ? name : "(a name that may be part of a secret)")
        .forEach(values::unknown);
    return Optional.of(values.build());
  }

  /** Any program may have a LOG_LEVEL. */
  private static boolean setsAny(Map<String, String> variables, List<Variable<?>> table) {
    return table.stream()
        .filter(variable -> !variable.equals(MandalaNodeVariables.LOG_LEVEL))
        .anyMatch(variable -> !variables.getOrDefault(variable.name(), "").isBlank());
  }

  private static List<Variable<?>> both(List<Variable<?>> first, List<Variable<?>> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
