package network.mandala.agent.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.spec.FieldOrigins.Fact;
import network.mandala.agent.spec.FieldOrigins.Source;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import org.jspecify.annotations.Nullable;

/** Derives {@link FieldOrigins} from an Agent's annotations and managedFields. Pure. */
public final class MarkReader {
  private MarkReader() {}

  /** Null says that there is no agent yet. */
  public static FieldOrigins read(@Nullable HasMetadata agent) {
    return read(agent, FieldOwners.PUSHERS);
  }

  /** Only the applies of these managers count as pushes. */
  public static FieldOrigins read(@Nullable HasMetadata agent, Set<FieldManager> pushers) {
    return derive(agent == null ? new ObjectMeta() : agent.getMetadata(), pushers);
  }

  public static FieldOrigins read(JsonNode agent) {
    var metadata = Json.PLAIN.convertValue(agent.get("metadata"), ObjectMeta.class);
    return derive(Objects.requireNonNullElseGet(metadata, ObjectMeta::new), FieldOwners.PUSHERS);
  }

  private static FieldOrigins derive(ObjectMeta metadata, Set<FieldManager> pushers) {
    Map<String, String> marks = Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
    var planned = names(marks, ResourceAnnotations.PLANNED);
    var facts = EnumSet.noneOf(Fact.class);
    if (planned.contains(MarkWriter.DETECTED)) {
      facts.add(Fact.DETECTED);
    }
    if (!names(marks, ResourceAnnotations.GIVEN_PORTS).isEmpty()) {
      facts.add(Fact.IMAGE_PORTS_GIVEN);
    }
    var byOperator = new EnumMap<Source, Map<String, String>>(Source.class);
    for (var from : Source.values()) {
      var entries = marks.get(MarkWriter.key(from));
      if (entries != null) {
        byOperator.put(from, hashes(entries));
      }
    }
    var settings = names(marks, ResourceAnnotations.SET_FIELDS);
    return new FieldOrigins(
        settings,
        planned.stream()
            .flatMap(name -> Stream.ofNullable(MarkWriter.PLANNED_PATHS.get(name)))
            .collect(Collectors.toSet()),
        names(marks, ResourceAnnotations.MANIFEST_VARIABLES),
        facts,
        byOperator,
        new FieldOwners(
            Objects.requireNonNullElse(metadata.getManagedFields(), List.of()),
            pushers,
            settings,
            patched(marks)));
  }

  private static Set<String> names(Map<String, String> marks, String key) {
    return Stream.of(marks.getOrDefault(key, "").split(","))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  private static Map<String, String> hashes(String entries) {
    return Stream.of(entries.split(" "))
        .map(entry -> entry.replaceFirst("/", ".").split("=", 2))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (_, last) -> last));
  }

  private static FieldSet patched(Map<String, String> marks) {
    try {
      return FieldSet.parse(
          Json.PLAIN.readTree(marks.getOrDefault(ResourceAnnotations.PATCHED_FIELDS, "{}")));
    } catch (JsonProcessingException editedByHand) {
      return FieldSet.NONE;
    }
  }
}
