package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.EgressSecret;
import network.mandala.crds.reference.SecretKey;

/**
 * What {@code spec.build.variables} gives to the tenant's step. Names get a prefix there, so that
 * none changes the script that checks the isolation.
 */
public record BuildArguments(Map<String, String> values, Map<String, SecretKey> secrets) {
  static final BuildArguments NONE = new BuildArguments(Map.of(), Map.of());
  static final String PREFIX = "MANDALA_ARGUMENT_";

  static BuildArguments of(AgentSpec spec, Map<String, String> variables) {
    var names = spec.build() == null ? List.of() : spec.build().variables();
    var secrets = new TreeMap<>(spec.secretEnv());
    secrets.keySet().retainAll(names);
    var values = new TreeMap<>(variables);
    values.keySet().retainAll(names);
    values.keySet().removeAll(secrets.keySet());
    // A build reaches the internet, and could leave the value in the image.
    for (var hidden : spec.egress() == null ? List.<EgressSecret>of() : spec.egress().secrets()) {
      values.replace(hidden.name(), hidden.placeholder());
      Map.copyOf(secrets)
          .forEach(
              (name, source) -> {
                if (source.equals(spec.secretEnv().get(hidden.name()))
                    || source.key().equals(hidden.name())) {
                  secrets.remove(name);
                  values.put(name, hidden.placeholder());
                }
              });
    }
    return new BuildArguments(values, secrets);
  }

  /**
   * @param copies the Secret with their copies, for a build in another namespace
   */
  List<EnvVar> environment(Optional<String> copies) {
    if (equals(NONE)) {
      return List.of();
    }
    var all = new ArrayList<EnvVar>();
    all.add(new EnvVar("MANDALA_ARGUMENTS", String.join(" ", values.keySet()), null));
    all.add(new EnvVar("MANDALA_SECRETS", String.join(" ", secrets.keySet()), null));
    values.forEach(
        (name, value) -> all.add(new EnvVar(PREFIX + name, value.replace("$", "$$"), null)));
    secrets.forEach(
        (name, key) ->
            all.add(
                new EnvVarBuilder()
                    .withName(PREFIX + name)
                    .withNewValueFrom()
                    .withNewSecretKeyRef(
                        copies.isPresent() ? PREFIX + name : key.key(),
                        copies.orElse(key.name()),
                        false)
                    .endValueFrom()
                    .build()));
    return List.copyOf(all);
  }
}
