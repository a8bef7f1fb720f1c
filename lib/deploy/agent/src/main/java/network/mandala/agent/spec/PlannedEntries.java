package network.mandala.agent.spec;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.metadata.ResourceAnnotations;

/** The annotations that list, as PATH=HASH, the fields that the operator wrote into a spec. */
public final class PlannedEntries {

  private PlannedEntries() {}

  /** The entry of a planned section that {@code agent set} has edited, so that no hash fits. */
  public static String edited(String section) {
    return section + "=*";
  }

  /** The annotations by which the sections of these fields stay planned. The map is mutable. */
  public static Map<String, String> afterEditing(HasMetadata agent, List<String> paths) {
    var annotations = new HashMap<>(agent.getMetadata().getAnnotations());
    annotations
        .keySet()
        .retainAll(List.of(ResourceAnnotations.GIT_FIELDS, ResourceAnnotations.PARENT_FIELDS));
    annotations.replaceAll(
        (_, entries) ->
            Stream.of(entries.split(" "))
                .map(entry -> afterEditing(entry, paths))
                .collect(Collectors.joining(" ")));
    return annotations;
  }

  private static String afterEditing(String entry, List<String> paths) {
    var section = entry.replaceFirst("=.*", "");
    return paths.stream().anyMatch(path -> path.startsWith(section + "."))
        ? edited(section)
        : entry;
  }
}
