package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an Agent that a person set with {@code agent set}. They take precedence over the
 * files of every later push and commit. Pure.
 *
 * <p>{@link FieldOrigins} lists only their paths, so whoever changes such a field later also
 * changes what is kept. The path of a section, such as {@code databases.redis}, says that a person
 * added it.
 *
 * @param spec of the Agent, which has a value for each path
 */
public record SetFields(String agent, Set<String> paths, JsonNode spec) {

  /** These only group fields. Any other section asks for something by being there. */
  private static final Set<String> GROUPS =
      Set.of("build", "databases", "hostAliases", "resources", "scaling");

  public SetFields {
    paths =
        Collections.unmodifiableSet(
            paths.stream()
                .filter(path -> SpecPath.has(spec, path))
                .collect(Collectors.<String, TreeSet<String>>toCollection(TreeSet::new)));
  }

  /** Null says that there is no agent yet. */
  public static SetFields of(@Nullable Agent agent) {
    return of(agent, MarkReader.read(agent));
  }

  public static SetFields of(JsonNode agent) {
    return of(agent, MarkReader.read(agent));
  }

  static SetFields of(@Nullable Agent agent, FieldOrigins origins) {
    return agent == null
        ? new SetFields("", Set.of(), Json.object())
        : new SetFields(
            agent.getMetadata().getName(),
            origins.settings(),
            Json.PLAIN.valueToTree(agent.getSpec()));
  }

  static SetFields of(JsonNode agent, FieldOrigins origins) {
    return new SetFields(
        agent.at("/metadata/name").asText(), origins.settings(), agent.path("spec"));
  }

  public static boolean isGroup(String path) {
    return GROUPS.contains(path);
  }

  /** Those that another spec still has, with its values. */
  public SetFields in(JsonNode other) {
    return new SetFields(agent, paths, other);
  }

  public SetFields without(List<String> sections) {
    var rest = new TreeSet<>(paths);
    rest.removeIf(path -> sections.stream().anyMatch(section -> SpecPath.isWithin(path, section)));
    return new SetFields(agent, rest, spec);
  }

  public boolean hasWithin(String section) {
    return paths.stream().anyMatch(path -> SpecPath.isWithin(path, section));
  }

  /**
   * Writes them over what a source asks for. A field goes with its section if the source drops
   * that.
   *
   * @param stays whether the agent keeps a section although the source lacks it
   */
  public void putInto(ObjectNode source, Predicate<String> stays) {
    if (paths.isEmpty()) {
      return;
    }
    for (var path : paths) {
      var lacking =
          SpecPath.parents(path).stream()
              .filter(parent -> !isGroup(parent) && !SpecPath.has(source, parent))
              .findFirst();
      if (lacking.isPresent()) {
        lacking.filter(stays).ifPresent(section -> copy(section, source));
      } else if (!SpecPath.get(spec, path).isObject() || !SpecPath.has(source, path)) {
        copy(path, source);
      }
    }
    FieldConflicts.resolve(source, paths);
    FieldConflicts.removeInapplicable(source);
  }

  private void copy(String path, ObjectNode source) {
    SpecPath.put(source, path, SpecPath.get(spec, path));
  }

  /** A sentence for each field for which a source asks in vain. */
  public List<String> overruled(JsonNode source) {
    return paths.stream()
        .filter(path -> SpecPath.has(source, path) && !SpecPath.get(spec, path).isObject())
        .filter(path -> !text(source, path).equals(text(spec, path)))
        .map(
            path ->
                "%1$s stays %2$.200s, as it was set, although the source asks for %3$.200s. After 'mandala agent set %4$s --unset %1$s' the source decides again"
                    .formatted(path, text(spec, path), text(source, path), agent))
        .toList();
  }

  private static String text(JsonNode spec, String path) {
    return SpecPath.text(SpecPath.get(spec, path));
  }
}
