package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mandala.agent.spec.FieldOrigins.Fact;
import network.mandala.agent.spec.FieldOrigins.Source;
import network.mandala.crds.metadata.ResourceAnnotations;
import org.jspecify.annotations.Nullable;

/**
 * Spells the annotations from which {@link FieldOrigins} is derived. Earlier versions read them
 * after a rollback, so their formats cannot change. Pure.
 */
public final class MarkWriter {
  /** The marks that stay true of a copy of the Agent. */
  public static final Set<String> OF_PUSHES_AND_SETTINGS =
      Set.of(
          ResourceAnnotations.PLANNED,
          ResourceAnnotations.MANIFEST_VARIABLES,
          ResourceAnnotations.GIVEN_PORTS,
          ResourceAnnotations.SET_FIELDS);

  /** The annotation of planned fields has these names for their paths. */
  static final Map<String, String> PLANNED_PATHS =
      Map.of(
          "buildCommand", "build.command",
          "builder", "build.builder",
          "command", "command",
          "entry", "build.entry",
          "memory", "resources.memory",
          "models", "models",
          "ports", "ports",
          "runtimeVersion", "build.runtimeVersion",
          "schedule", "schedule");

  /** This name in the same list says that the last push had no manifest. */
  static final String DETECTED = "application";

  private MarkWriter() {}

  /** The marks that a push applies. The API server removes those that it leaves out. */
  public static Map<String, String> ofPush(
      Set<String> plannedPaths, Set<String> plannedVariables, Set<Fact> facts) {
    var planned = new TreeSet<>(PLANNED_PATHS.keySet());
    planned.removeIf(name -> !plannedPaths.contains(PLANNED_PATHS.get(name)));
    if (facts.contains(Fact.DETECTED)) {
      planned.add(DETECTED);
    }
    var marks = new TreeMap<String, String>();
    marks.put(ResourceAnnotations.PLANNED, list(planned));
    marks.put(ResourceAnnotations.MANIFEST_VARIABLES, list(plannedVariables));
    if (facts.contains(Fact.IMAGE_PORTS_GIVEN)) {
      marks.put(ResourceAnnotations.GIVEN_PORTS, "true");
    }
    marks.values().removeIf(String::isEmpty);
    return marks;
  }

  /** Edits the annotations that pushes own, so that these variables win over the plan's. */
  public static void giveVariables(ObjectNode annotations, FieldOrigins before, Set<String> names) {
    if (annotations.has(ResourceAnnotations.MANIFEST_VARIABLES)) {
      var planned = new TreeSet<>(before.plannedVariables());
      planned.removeAll(names);
      annotations.put(ResourceAnnotations.MANIFEST_VARIABLES, list(planned));
    }
  }

  /** The mark may have no owner, so it is emptied: leaving it out would not remove it. */
  public static Map<String, String> ofSettings(SetFields set) {
    return Map.of(ResourceAnnotations.SET_FIELDS, list(set.paths()));
  }

  /** The marks, in a new map, once {@code agent set} has changed the values at these paths. */
  public static Map<String, String> ofEdits(
      FieldOrigins before, SetFields after, List<String> changed) {
    var marks = new HashMap<>(ofSettings(after));
    for (var from : before.byOperator().keySet()) {
      // The section around an edited field stays planned.
      var hashes = new TreeMap<>(before.hashes(from));
      changed.stream()
          .flatMap(path -> SpecPath.parents(path).stream().limit(1))
          .forEach(section -> hashes.replace(section, FieldOrigins.EDITED));
      marks.put(key(from), entries(hashes));
    }
    return marks;
  }

  static void putHashes(ObjectNode agent, Source from, Map<String, String> hashes) {
    agent.withObject("/metadata/annotations").put(key(from), entries(hashes));
  }

  /** The part of a merge patch after which no field counts as written from there. */
  public static Map<String, @Nullable String> withoutHashes(Source from) {
    return Collections.singletonMap(key(from), null);
  }

  /** The part of a merge patch that says what a push's patch has stated. Null removes that. */
  public static Map<String, @Nullable String> ofPatch(@Nullable FieldSet stated) {
    return Collections.singletonMap(
        ResourceAnnotations.PATCHED_FIELDS, stated == null ? null : stated.fieldsV1().toString());
  }

  static String key(Source from) {
    return switch (from) {
      case REPOSITORY -> ResourceAnnotations.GIT_FIELDS;
      case PARENT -> ResourceAnnotations.PARENT_FIELDS;
    };
  }

  private static String list(Set<String> names) {
    return String.join(",", new TreeSet<>(names));
  }

  private static String entries(Map<String, String> hashes) {
    return new TreeMap<>(hashes)
        .entrySet().stream()
            .map(entry -> entry.getKey().replaceFirst("\\.", "/") + "=" + entry.getValue())
            .collect(Collectors.joining(" "));
  }
}
