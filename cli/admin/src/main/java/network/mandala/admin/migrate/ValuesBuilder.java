package network.mandala.admin.migrate;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mandala.domain.HostName;
import network.mandala.legacy.LegacySettings;
import network.mandala.legacy.Variable;

/** Collects chart values and remarks. The first decision about a variable stands. */
final class ValuesBuilder {
  private static final String KUBECTL = "kubectl -n mandala-system create secret generic ";
  private static final Pattern CREDENTIALS = Pattern.compile("://[^\\s,]*[@#]|[/.][^\\s,]*\\?\\S");
  private static final Pattern LOOPBACK =
      Pattern.compile("://(([^/:,]*\\.)?localhost|127[0-9.]+|0\\.0\\.0\\.0|\\[::1])([:/,]|$)");

  private final LegacySettings settings;
  private final Map<String, Object> byPath = new TreeMap<>();
  private final Set<String> decided = new HashSet<>();
  private final List<String> secretCommands = new ArrayList<>();
  private final List<String> toCheck = new ArrayList<>();
  private final List<String> withoutCounterpart = new ArrayList<>();

  ValuesBuilder(LegacySettings settings) {
    this.settings = settings;
  }

  void put(String path, Object value) {
    byPath.put(path, value);
  }

  boolean has(String path) {
    return byPath.containsKey(path);
  }

  /** Maps the variable's value or default as the table says. */
  <T> void carry(Variable<T> variable) {
    if (variable.chartValue().isEmpty() || variable.isSecret()) {
      leaveOut(variable, variable.note());
    } else if (decided.add(variable.name())) {
      settings.find(variable).map(variable.toChart()).ifPresent(value -> put(variable, value));
    }
  }

  private void put(Variable<?> variable, Object value) {
    var path = variable.chartValue();
    if (value instanceof String text && CREDENTIALS.matcher(text).find()) {
      check("%s is left out, because its URL may hold a secret. Set %s.".formatted(variable, path));
      return;
    }
    if (value instanceof String text && LOOPBACK.matcher(text).find()) {
      check(
          "%s names the machine itself, which for a pod is the pod. Change %s."
              .formatted(variable, path));
    }
    put(path, value);
  }

  /** The caller maps it in its own way. */
  void take(Variable<?> variable) {
    decided.add(variable.name());
  }

  void leaveOut(Variable<?> variable, String reason) {
    if (decided.add(variable.name()) && settings.isSet(variable)) {
      withoutCounterpart.add(variable + ": " + reason);
    }
  }

  void unknown(String name) {
    withoutCounterpart.add(name + ": Not converted.");
  }

  void check(String remark) {
    toCheck.add(remark);
  }

  /**
   * Names a Secret in the values, and adds the command that creates it.
   *
   * @param keys the Secret's keys with their variables, of which unset ones are empty
   */
  void secret(String name, Map<String, Variable<String>> keys, String... emptyKeys) {
    var command = new StringBuilder(KUBECTL + name);
    new TreeMap<>(keys)
        .forEach(
            (key, variable) -> {
              take(variable);
              put(variable.chartValue(), name);
              // The shell then refuses to make a Secret of a variable that is not exported.
              var value = settings.isSet(variable) ? "\"${%s:?}\"".formatted(variable) : "";
              command.append(" --from-literal=%s=%s".formatted(key, value));
            });
    for (var key : emptyKeys) {
      command.append(" --from-literal=%s=".formatted(key));
    }
    if (secretCommands.isEmpty()) {
      secretCommands.add("kubectl create namespace mandala-system");
    }
    secretCommands.add(command.toString());
  }

  /** Lets a component's Ingress answer at the URL that the older system's callers know. */
  void ingress(String component, Variable<URI> variable) {
    var url = settings.get(variable);
    findPublicHost(url)
        .ifPresent(
            host -> {
              put(component + ".ingress.host", host);
              put(component + ".ingress.tls", url.getScheme().equals("https"));
            });
    if (settings.isSet(variable) && url.getPort() > 0) {
      check("%s has a port. The Ingress answers on the ingress controller's.".formatted(variable));
    }
  }

  static Optional<String> findPublicHost(URI url) {
    return Optional.ofNullable(url.getHost())
        .filter(host -> !host.matches("[0-9.]+|.*\\.localhost"))
        .flatMap(HostName::normalise);
  }

  MigratedSettings build() {
    return new MigratedSettings(
        nested(byPath),
        List.copyOf(secretCommands),
        List.copyOf(toCheck),
        List.copyOf(withoutCounterpart));
  }

  private static Map<String, Object> nested(Map<String, Object> byPath) {
    var tree = new TreeMap<String, Object>();
    var sections = new TreeMap<String, Map<String, Object>>();
    byPath.forEach(
        (path, value) -> {
          var steps = path.split("\\.", 2);
          if (steps.length == 1) {
            tree.put(path, value);
          } else {
            sections.computeIfAbsent(steps[0], _ -> new TreeMap<>()).put(steps[1], value);
          }
        });
    sections.forEach((name, section) -> tree.put(name, nested(section)));
    return tree;
  }
}
