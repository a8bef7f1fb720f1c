package network.mandala.agent.spec;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mandala.crds.metadata.ResourceAnnotations;
import org.jspecify.annotations.Nullable;

/**
 * Spells {@link FieldOrigins} as the annotations of the releases up to 0.1.0. A rolled-back
 * installation reads only those, and so does an older command line with a kubeconfig. Pure.
 */
final class OlderMarksWriter {
  /** The path of each name in the list of planned fields. */
  static final Map<String, String> PLANNED_PATHS =
      Map.of(
          "buildCommand", "build.command",
          "builder", "build.builder",
          "command", "command",
          "entry", "build.entry",
          "ports", "ports",
          "runtimeVersion", "build.runtimeVersion",
          "schedule", "schedule");

  /** This name in the same list says that the last push had no manifest. */
  static final String DETECTED = "application";

  private OlderMarksWriter() {}

  static String key(FieldOrigins.Source from) {
    return switch (from) {
      case REPOSITORY -> ResourceAnnotations.GIT_FIELDS;
      case PARENT -> ResourceAnnotations.PARENT_FIELDS;
    };
  }

  /** The marks that a push owns. Those of the operator must outlast its applies. */
  static Map<String, String> ofPush(FieldOrigins before, FieldOrigins after) {
    var marks = lists(after);
    marks.values().removeIf(String::isEmpty);
    if (!before.settings().isEmpty()) {
      // This one may have no owner, so leaving it out would not remove it.
      marks.putIfAbsent(ResourceAnnotations.SET_FIELDS, "");
    }
    return marks;
  }

  /** The marks that differ. Null removes one. */
  static Map<String, @Nullable String> changes(FieldOrigins before, FieldOrigins after) {
    var changes = new HashMap<String, @Nullable String>(lists(after));
    lists(before).forEach(changes::remove);
    for (var from : FieldOrigins.Source.values()) {
      var hashes = after.byOperator().get(from);
      if (!Objects.equals(hashes, before.byOperator().get(from))) {
        changes.put(key(from), hashes == null ? null : entries(hashes));
      }
    }
    return changes;
  }

  private static Map<String, String> lists(FieldOrigins origins) {
    var replanned = origins.replanned();
    var planned = new TreeSet<>(PLANNED_PATHS.keySet());
    planned.removeIf(name -> !replanned.contains(PLANNED_PATHS.get(name)));
    if (origins.lastPush().contains(FieldOrigins.Fact.DETECTED)) {
      planned.add(DETECTED);
    }
    var marks = new TreeMap<String, String>();
    marks.put(ResourceAnnotations.PLANNED, String.join(",", planned));
    marks.put(ResourceAnnotations.MANIFEST_VARIABLES, String.join(",", origins.plannedVariables()));
    marks.put(ResourceAnnotations.SET_FIELDS, String.join(",", origins.settings()));
    marks.put(
        ResourceAnnotations.GIVEN_PORTS,
        origins.lastPush().contains(FieldOrigins.Fact.IMAGE_PORTS_GIVEN) ? "true" : "");
    return marks;
  }

  private static String entries(Map<String, String> hashes) {
    return hashes.entrySet().stream()
        .map(entry -> entry.getKey().replaceFirst("\\.", "/") + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }
}
