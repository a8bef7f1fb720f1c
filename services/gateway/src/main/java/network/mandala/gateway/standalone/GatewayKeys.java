package network.mandala.gateway.standalone;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.LaterVariables;
import network.mandala.legacy.LegacySettings;
import network.mandala.legacy.Variable;
import network.mandala.runtime.config.ConfigKey;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Turns the node's variables into keys of the gateway's configuration. A variable that is set wins
 * over the configuration file, and the file over a default. Pure.
 */
final class GatewayKeys {
  /** The 29 documented variables, and those of fed-ai's second generation that have a key. */
  static final List<Variable<?>> VARIABLES =
      Stream.concat(FedAiVariables.ALL.stream(), LaterVariables.FED_AI.stream()).toList();

  /**
   * Where one process differs from a replica. Its prices are in Bitcoin, and it reads neither of
   * the two paths.
   */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "runner.allowMock", "true",
          "relays.discover", "true",
          "http.drain", "0s",
          "payment.lightning.bsvPerBtc", "1",
          "ledger.folder", "unused",
          "node.keyFile", "unused");

  private final Object file;
  private final Map<String, String> overrides;
  private final Map<String, String> variableOfKey = new HashMap<>();

  /**
   * @param yaml the configuration file; may be empty
   */
  GatewayKeys(LegacySettings settings, Map<String, String> environment, String yaml) {
    file = tree(yaml);
    overrides = new HashMap<>(environment);
    DEFAULTS.forEach(this::setIfAbsent);
    if (settings.get(FedAiVariables.NODE_PORT) != 0) {
      setIfAbsent("node.endpoint", "http://localhost:" + settings.get(FedAiVariables.NODE_PORT));
    }
    var runnerUrl = FedAiVariables.runnerUrlVariable(settings);
    for (var variable : VARIABLES) {
      var key = variable.gatewayKey();
      if (!key.isEmpty() && (!key.equals("runner.url") || variable.equals(runnerUrl))) {
        variableOfKey.put(key, variable.name());
        text(settings, variable)
            .ifPresent(
                text -> {
                  if (settings.isSet(variable)) {
                    set(key, text);
                  } else {
                    setIfAbsent(key, text);
                  }
                });
      }
    }
  }

  /** Durations keep their milliseconds, which the chart's values would round. */
  private static <T> Optional<String> text(LegacySettings settings, Variable<T> variable) {
    return settings
        .find(variable)
        .map(
            value ->
                value instanceof Duration time
                    ? time.toMillis() + "ms"
                    : variable.toChart().apply(value).toString());
  }

  void set(String key, String value) {
    overrides.put(override(key), value);
  }

  private void setIfAbsent(String key, String value) {
    Object branch = file;
    for (var step : key.split("\\.", -1)) {
      branch = branch instanceof Map<?, ?> map ? map.get(step) : null;
    }
    if (branch == null) {
      overrides.putIfAbsent(override(key), value);
    }
  }

  private static String override(String key) {
    return new ConfigKey(key, "", "").variable();
  }

  /** The environment for the gateway's configuration reader. */
  Map<String, String> overrides() {
    return Map.copyOf(overrides);
  }

  /** A problem of the gateway's configuration, with variables in place of their keys. */
  String inVariables(String problem) {
    return Pattern.compile("\\b[a-z]+\\.[A-Za-z]+\\b(?![.]\\w)")
        .matcher(problem)
        .replaceAll(key -> variableOfKey.getOrDefault(key.group(), key.group()));
  }

  private static Object tree(String yaml) {
    try {
      return new Load(LoadSettings.builder().build()).loadFromString(yaml);
    } catch (YamlEngineException e) {
      // The gateway's reader reports it with the other problems.
      return Map.of();
    }
  }
}
