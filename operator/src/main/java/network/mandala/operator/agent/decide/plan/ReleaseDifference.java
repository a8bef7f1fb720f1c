package network.mandala.operator.agent.decide.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.release.ReleaseParts;
import network.mandala.crds.agent.ReleaseChange;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.EnvironmentSecret;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.agent.decide.release.Target;

/** Says what a new release changes, while the one before it is still at hand. Pure. */
public final class ReleaseDifference {

  private static final int MAX_NAMES = 20;
  private static final int MAX_NAME_LENGTH = 100;
  private static final String REFERENCES = "what its variables refer to";

  private ReleaseDifference() {}

  /** The Secret whose values {@link #of} compares. The cache holds it without them. */
  public static Optional<String> neededSecret(Observed observed) {
    var wanted = EnvironmentSecret.nameFor(observed.name(), observed.spec().env());
    return newest(observed)
        .filter(_ -> observed.spec().release() == null)
        .map(before -> before.content().envSecret())
        .filter(name -> !name.equals(wanted) && observed.secret(name).isPresent());
  }

  /** Empty if the release before it has lost its revision. */
  static Optional<ReleaseChange> of(Observed observed, Target target) {
    return observed.status().releases().isEmpty()
        ? Optional.of(ReleaseChange.FIRST)
        : newest(observed).map(before -> between(observed, target, before));
  }

  /** What variables refer to, such as the project's address, changes without the spec's author. */
  static boolean comesFromOutside(ReleaseChange change) {
    return change.parts().contains(REFERENCES)
        && Set.of(REFERENCES, "image").containsAll(change.parts());
  }

  /** Whether it was built from another source than the release before it. */
  static boolean bringsSource(Observed observed, Target target) {
    return !target.source().isEmpty()
        && newest(observed).filter(before -> before.source().equals(target.source())).isEmpty();
  }

  private static Optional<Target> newest(Observed observed) {
    return observed.status().releases().stream()
        .findFirst()
        .flatMap(release -> RecordedReleases.find(observed, release.id()));
  }

  private static ReleaseChange between(Observed observed, Target target, Target before) {
    var now = variables(observed, target.content());
    var earlier = variables(observed, before.content());
    if (now.isEmpty() || earlier.isEmpty()) {
      return new ReleaseChange(parts(target, before, Set.of()), null, null, null);
    }
    var all = ReleaseParts.changed(now.get(), earlier.get()).toList();
    var named =
        all.stream().filter(name -> name.length() <= MAX_NAME_LENGTH).limit(MAX_NAMES).toList();
    return new ReleaseChange(
        parts(target, before, all.isEmpty() ? Set.of() : fieldsOfVariables(target, before)),
        named.stream().filter(now.get()::has).toList(),
        named.stream().filter(name -> !now.get().has(name)).toList(),
        all.size() > named.size() ? all.size() - named.size() : null);
  }

  /** A variable can refer to another agent, and can make the same source build again. */
  private static Set<String> fieldsOfVariables(Target target, Target before) {
    var fields = new HashSet<>(Set.of("envSecret", "secretEnv"));
    if (hasSameAliases(target, before)) {
      fields.add("connections");
    }
    if (!target.source().isEmpty() && target.source().equals(before.source())) {
      fields.add("image");
    }
    return fields;
  }

  private static boolean hasSameAliases(Target target, Target before) {
    return target
        .content()
        .connectionsOrNone()
        .hostAliases()
        .equals(before.content().connectionsOrNone().hostAliases());
  }

  private static List<String> parts(Target target, Target before, Set<String> explained) {
    boolean hasNewSource = !target.source().isEmpty() && !target.source().equals(before.source());
    return ReleaseParts.changed(
            Json.PLAIN.valueToTree(target.content()), Json.PLAIN.valueToTree(before.content()))
        .filter(field -> !explained.contains(field))
        .map(
            field ->
                switch (field) {
                  case "image" -> hasNewSource ? "source" : "image";
                  case "connections" ->
                      hasSameAliases(target, before) ? REFERENCES : ReleaseParts.OTHER;
                  default -> ReleaseParts.word(field);
                })
        .distinct()
        .toList();
  }

  /** A secret stands for itself by its reference. Empty if the values are no longer stored. */
  private static Optional<JsonNode> variables(Observed observed, ReleaseContent content) {
    return encodedValues(observed, content.envSecret())
        .map(
            values -> {
              var all = new HashMap<String, Object>(values);
              all.putAll(content.secretEnv());
              return Json.PLAIN.valueToTree(all);
            });
  }

  private static Optional<Map<String, String>> encodedValues(Observed observed, String name) {
    if (name.isEmpty()) {
      return Optional.of(Map.of());
    }
    var ofSpec = EnvironmentSecret.desired(observed.names(), observed.spec().env());
    return Stream.concat(Stream.of(ofSpec), observed.secrets().stream())
        .filter(secret -> secret.getMetadata().getName().equals(name))
        .findFirst()
        .map(Secret::getData)
        .filter(values -> !values.isEmpty());
  }
}
