package network.mandala.agent.spec;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * Derives {@link FieldOrigins} from the annotations of the releases up to 0.1.0. Those do not name
 * options: an option is what a push owns and did not mark as planned. Pure.
 */
final class OlderMarksReader {
  private OlderMarksReader() {}

  static FieldOrigins derive(Map<String, String> annotations) {
    var planned = names(annotations, ResourceAnnotations.PLANNED);
    var replanned = new TreeSet<String>();
    planned.stream()
        .filter(OlderMarksWriter.PLANNED_PATHS::containsKey)
        .forEach(name -> replanned.add(OlderMarksWriter.PLANNED_PATHS.get(name)));
    names(annotations, ResourceAnnotations.MANIFEST_VARIABLES)
        .forEach(name -> replanned.add("env." + name));

    var facts = EnumSet.noneOf(FieldOrigins.Fact.class);
    if (planned.contains(OlderMarksWriter.DETECTED)) {
      facts.add(FieldOrigins.Fact.DETECTED);
    }
    if (!names(annotations, ResourceAnnotations.GIVEN_PORTS).isEmpty()) {
      facts.add(FieldOrigins.Fact.IMAGE_PORTS_GIVEN);
    }

    var byOperator =
        new EnumMap<FieldOrigins.Source, Map<String, String>>(FieldOrigins.Source.class);
    for (var from : FieldOrigins.Source.values()) {
      var entries = annotations.get(OlderMarksWriter.key(from));
      if (entries != null) {
        byOperator.put(from, hashes(entries));
      }
    }
    var settings = names(annotations, ResourceAnnotations.SET_FIELDS);
    return new FieldOrigins(
        FieldOrigins.VERSION, settings, Set.of(), Set.of(), replanned, facts, byOperator);
  }

  private static Set<String> names(Map<String, String> annotations, String key) {
    return Stream.of(annotations.getOrDefault(key, "").split(","))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  private static Map<String, String> hashes(String entries) {
    var hashes = new HashMap<String, String>();
    Stream.of(entries.split(" "))
        .map(entry -> entry.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> hashes.put(parts[0].replaceFirst("/", "."), parts[1]));
    return hashes;
  }
}
