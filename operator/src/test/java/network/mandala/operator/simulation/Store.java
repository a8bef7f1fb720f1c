package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of the simulated cluster, with versions, finalizers and garbage collection. A stored
 * object is never changed: a write replaces it.
 */
final class Store {
  private static final Map<String, String> FINALIZERS =
      Map.of("pods", "kubelet", "persistentvolumeclaims", "kubernetes.io/pvc-protection");

  /** A creation has no {@code before}, and a removal no {@code after}. */
  record Change(String kind, ObjectNode before, ObjectNode after) {
    ObjectNode object() {
      return after == null ? before : after;
    }
  }

  private final Map<String, Map<String, ObjectNode>> kinds = new TreeMap<>();
  private final List<Change> changes = new ArrayList<>();
  private final Clock clock;
  private Consumer<Change> listener = _ -> {};
  private int collectedAt;

  Store(Clock clock) {
    this.clock = clock;
  }

  void onChange(Consumer<Change> listener) {
    this.listener = listener;
  }

  /** The change at index n has the resource version n + 2, because the operator reserves 1. */
  List<Change> changes() {
    return changes;
  }

  Optional<ObjectNode> find(String kind, String namespace, String name) {
    return Optional.ofNullable(of(kind).get(namespace + "/" + name));
  }

  /** In the project's namespace. */
  Optional<ObjectNode> find(String kind, String name) {
    return find(kind, People.NAMESPACE, name);
  }

  List<ObjectNode> list(String kind) {
    return List.copyOf(of(kind).values());
  }

  List<ObjectNode> ownedBy(JsonNode owner, String kind) {
    return list(kind).stream().filter(child -> owners(child).contains(uid(owner))).toList();
  }

  /** Creates or replaces an object, and removes one that is deleted and has no finalizer left. */
  ObjectNode put(String kind, ObjectNode object) {
    var before = of(kind).get(key(object));
    var metadata = object.withObject("/metadata");
    if (before == null) {
      initialize(kind, object);
    } else {
      Stream.of("uid", "creationTimestamp", "resourceVersion", "generation")
          .forEach(field -> metadata.set(field, before.path("metadata").get(field)));
      if (object.equals(before)) {
        return before;
      }
      if (!object.path("spec").equals(before.path("spec"))) {
        metadata.put("generation", metadata.path("generation").asInt() + 1);
      }
    }
    metadata.put("resourceVersion", String.valueOf(changes.size() + 2));
    if (isDeleted(object) && metadata.path("finalizers").isEmpty()) {
      of(kind).remove(key(object));
      record(new Change(kind, object, null));
    } else {
      of(kind).put(key(object), object);
      record(new Change(kind, before, object));
    }
    return object;
  }

  ObjectNode edit(String kind, ObjectNode object, Consumer<ObjectNode> change) {
    var copy = of(kind).get(key(object)).deepCopy();
    change.accept(copy);
    return put(kind, copy);
  }

  void editStatus(String kind, ObjectNode object, JsonNode status) {
    if (!status.equals(object.get("status"))) {
      edit(kind, object, copy -> copy.set("status", status));
    }
  }

  void delete(String kind, ObjectNode object) {
    if (!isDeleted(object)) {
      edit(
          kind,
          object,
          copy ->
              copy.withObject("/metadata").put("deletionTimestamp", clock.instant().toString()));
    }
  }

  /** The timers of closed clients outlive a simulation, and its changes would fill the heap. */
  void clear() {
    kinds.clear();
    changes.clear();
  }

  void collectGarbage() {
    if (collectedAt == changes.size()) {
      return;
    }
    collectedAt = changes.size();
    var uids =
        kinds.values().stream()
            .flatMap(objects -> objects.values().stream())
            .map(Store::uid)
            .collect(Collectors.toSet());
    for (var kind : List.copyOf(kinds.keySet())) {
      list(kind).stream()
          .filter(object -> !uids.containsAll(owners(object)))
          .forEach(object -> delete(kind, object));
    }
  }

  private void initialize(String kind, ObjectNode object) {
    var metadata = object.withObject("/metadata");
    // A project's UID is the name of its account, and all sequences share one ledger.
    var uid = kind.equals("projects") ? UUID.randomUUID() : new UUID(0, changes.size());
    metadata
        .put("uid", uid.toString())
        .put("creationTimestamp", clock.instant().toString())
        .put("generation", 1);
    Optional.ofNullable(FINALIZERS.get(kind)).ifPresent(metadata.withArray("/finalizers")::add);
    switch (kind) {
      case "deployments" -> {
        object.withObject("/spec").put("replicas", object.at("/spec/replicas").asInt(1));
        object.putObject("status");
      }
      case "services" -> object.withObject("/spec").put("clusterIP", "10.0.0.1");
      case "persistentvolumeclaims" -> object.putObject("status").put("phase", "Bound");
      default -> {}
    }
  }

  private void record(Change change) {
    changes.add(change);
    listener.accept(change);
  }

  private Map<String, ObjectNode> of(String kind) {
    return kinds.computeIfAbsent(kind, _ -> new TreeMap<>());
  }

  private static String key(JsonNode object) {
    return object.at("/metadata/namespace").asText() + "/" + name(object);
  }

  static String name(JsonNode object) {
    return object.path("metadata").path("name").asText();
  }

  static String uid(JsonNode object) {
    return object.path("metadata").path("uid").asText();
  }

  static String label(JsonNode object, String key) {
    return object.path("metadata").path("labels").path(key).asText();
  }

  static String annotation(JsonNode object, String key) {
    return object.path("metadata").path("annotations").path(key).asText();
  }

  static boolean isDeleted(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  static Instant createdAt(JsonNode object) {
    return Instant.parse(object.at("/metadata/creationTimestamp").asText());
  }

  static List<String> owners(JsonNode object) {
    return object.path("metadata").path("ownerReferences").findValuesAsText("uid");
  }
}
