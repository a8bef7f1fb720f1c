package network.mandala.agent.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@link FieldOrigins} from an Agent, and returns the annotations that store them. Older
 * releases and kubectl change an Agent without knowing the record, so it is trusted only as far as
 * the rest of the metadata agrees. Pure.
 */
public final class StoredOrigins {
  /**
   * All annotations share 256 KiB, and the name of a variable has no limit. A longer record is not
   * stored, but derived whenever it is read.
   */
  private static final int MOST_CHARACTERS = 64 * 1024;

  private StoredOrigins() {}

  public static FieldOrigins read(@Nullable HasMetadata agent) {
    return agent == null ? FieldOrigins.NONE : read(agent.getMetadata());
  }

  public static FieldOrigins read(JsonNode agent) {
    return agent.get("metadata") instanceof ObjectNode metadata
        ? read(Json.PLAIN.convertValue(metadata, ObjectMeta.class))
        : FieldOrigins.NONE;
  }

  /** The API server knows which fields pushes still own. The operator does not read that. */
  private static FieldOrigins read(ObjectMeta metadata) {
    var origins = asWritten(metadata);
    var owners = new FieldOwners(metadata, FieldOwners.PUSHERS, origins.settings());
    return owners.areKnown() ? origins.withPushed(owners.pushed().at("spec").paths()) : origins;
  }

  public static FieldOwners owners(HasMetadata agent, Set<FieldManager> pushers) {
    return new FieldOwners(agent.getMetadata(), pushers, asWritten(agent.getMetadata()).settings());
  }

  /** The stored record, unless an older release has changed its own marks since. */
  private static FieldOrigins asWritten(ObjectMeta metadata) {
    var annotations = Optional.ofNullable(metadata.getAnnotations()).orElseGet(Map::of);
    var derived = OlderMarksReader.derive(annotations);
    return Optional.ofNullable(annotations.get(ResourceAnnotations.FIELD_ORIGINS))
        .flatMap(StoredOrigins::parse)
        .filter(stored -> OlderMarksWriter.changes(derived, stored).isEmpty())
        .orElse(derived);
  }

  private static Optional<FieldOrigins> parse(String text) {
    try {
      return Optional.ofNullable(Json.PLAIN.readValue(text, FieldOrigins.class))
          .filter(stored -> stored.version() == FieldOrigins.VERSION);
    } catch (JsonProcessingException editedByHand) {
      return Optional.empty();
    }
  }

  /** The annotations that a push applies. The API server removes those that it leaves out. */
  public static Map<String, String> ofPush(FieldOrigins before, FieldOrigins after) {
    var annotations = OlderMarksWriter.ofPush(before, after);
    annotations.putAll(annotation(after));
    return annotations;
  }

  /** The annotations to change, in a new map where null removes one. Equal origins change none. */
  public static Map<String, @Nullable String> changes(FieldOrigins before, FieldOrigins after) {
    var changes = new HashMap<String, @Nullable String>(OlderMarksWriter.changes(before, after));
    if (!after.equals(before)) {
      changes.putAll(annotation(after));
    }
    return changes;
  }

  /** Makes those changes in an Agent. */
  public static void write(ObjectNode agent, FieldOrigins before, FieldOrigins after) {
    changes(before, after)
        .forEach(
            (key, text) -> agent.withObject("/metadata/annotations").put(key, text).removeNulls());
  }

  private static Map<String, String> annotation(FieldOrigins origins) {
    var text = Json.text(origins);
    return text.length() > MOST_CHARACTERS
        ? Map.of()
        : Map.of(ResourceAnnotations.FIELD_ORIGINS, text);
  }
}
