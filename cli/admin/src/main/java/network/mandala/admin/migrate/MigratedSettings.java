package network.mandala.admin.migrate;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;

/**
 * What became of an older system's variables. Holds no secret.
 *
 * @param values for the chart
 * @param secretCommands shell commands that create the Secrets which the values name
 * @param toCheck what the provider must decide or supply
 * @param withoutCounterpart variables that were set, each with the reason
 */
record MigratedSettings(
    Map<String, Object> values,
    List<String> secretCommands,
    List<String> toCheck,
    List<String> withoutCounterpart) {

  /** The values as YAML, below comments with all the rest. */
  String valuesFile() {
    return comment(
            "Create these Secrets first, with the variables exported (set -a; . ./.env):",
            secretCommands)
        + comment("Check:", toCheck)
        + comment("No counterpart:", withoutCounterpart)
        + Serialization.asYaml(values).replaceFirst("^---\n", "").stripTrailing();
  }

  private static String comment(String heading, List<String> lines) {
    return lines.isEmpty()
        ? ""
        : "# %s\n#   %s\n\n".formatted(heading, String.join("\n#   ", lines));
  }
}
