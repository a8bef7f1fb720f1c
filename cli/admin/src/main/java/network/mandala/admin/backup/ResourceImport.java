package network.mandala.admin.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mandala.crds.project.Project;
import network.mandala.http.Json;

/**
 * Creates the saved objects while the operator is stopped. An object that an interrupted run has
 * created is completed. One instance per restore.
 */
final class ResourceImport {
  /** The statuses that are about one object: bad, too large, or invalid. */
  private static final Set<Integer> REJECTED = Set.of(400, 413, 422);

  private static final int ATTEMPTS = 5;
  private static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final Duration backupAge;
  private final RegistryMove move;
  private final Set<String> storageClasses;
  private final Map<String, String> newUids = new HashMap<>();
  private final Set<String> namespaces = new HashSet<>();
  private final Set<String> sporeNames = new HashSet<>();

  ResourceImport(KubernetesClient client, Duration backupAge, RegistryMove move) {
    this.move = move;
    this.backupAge = backupAge;
    this.client = client;
    storageClasses =
        client.storage().v1().storageClasses().list().getItems().stream()
            .map(storageClass -> storageClass.getMetadata().getName())
            .collect(Collectors.toSet());
  }

  /** Returns a line for each object that this cluster rejects. */
  List<String> readFrom(InputStream in) throws IOException, InterruptedException {
    return read(in, _ -> true);
  }

  /**
   * Projects that are younger than the full backup come back empty, with their admins and balances.
   */
  List<String> readNewProjectsFrom(InputStream in) throws IOException, InterruptedException {
    var existing =
        client.resources(Project.class).list().getItems().stream()
            .map(project -> project.getMetadata().getName())
            .collect(Collectors.toSet());
    return read(
        in,
        saved ->
            ResourceKind.of(saved) == ResourceKind.PROJECT
                && !existing.contains(saved.at("/metadata/name").asText()));
  }

  private List<String> read(InputStream in, Predicate<JsonNode> wanted)
      throws IOException, InterruptedException {
    var rejected = new ArrayList<String>();
    try (var objects = Json.PLAIN.readerFor(JsonNode.class).<JsonNode>readValues(in)) {
      while (objects.hasNextValue()) {
        var saved = objects.nextValue();
        if (!wanted.test(saved)) {
          continue;
        }
        if (!hasOwners(saved)) {
          rejected.add(
              describe(saved) + " was not restored, because its owner or namespace was not");
          continue;
        }
        try {
          restore(saved);
        } catch (KubernetesClientException e) {
          if (!REJECTED.contains(e.getCode())) {
            throw e;
          }
          rejected.add(describe(saved) + " was not restored: " + e.getStatus().getMessage());
        }
      }
    }
    return rejected;
  }

  private boolean hasOwners(JsonNode saved) {
    var namespace = saved.at("/metadata/namespace").asText();
    return (namespace.isEmpty() || namespaces.contains(namespace))
        && saved
            .at("/metadata/ownerReferences")
            .valueStream()
            .allMatch(owner -> newUids.containsKey(owner.path("uid").asText()));
  }

  private void restore(JsonNode saved) throws IOException, InterruptedException {
    var kind = ResourceKind.of(saved);
    var name = saved.at("/metadata/name").asText();
    if (kind == ResourceKind.SPORE && !sporeNames.add(name)) {
      // It must stay younger than the Spore that owns the path.
      Thread.sleep(TIMESTAMP_RESOLUTION);
    }
    var restored = RestoredObject.of(move.applyTo(saved), newUids, storageClasses, backupAge);
    var collection = kind.path(saved.at("/metadata/namespace").asText());
    var path =
        collection + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    var live = create(collection, path, restored.object());
    if (live == null) {
      throw new IOException(
          describe(saved) + " cannot be created: the cluster does not serve its kind");
    }
    newUids.put(saved.at("/metadata/uid").asText(), live.at("/metadata/uid").asText());
    if (kind == ResourceKind.NAMESPACE) {
      namespaces.add(name);
    }
    if (!restored.status().isMissingNode()) {
      live = send("PUT", path + "/status", live.set("status", restored.status()));
    }
    if (!restored.managedFields().isMissingNode()) {
      restoreManagers(path, live, restored.managedFields());
    }
  }

  private ObjectNode create(String collection, String path, ObjectNode object) throws IOException {
    try {
      return send("POST", collection, object);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      return send("GET", path, null);
    }
  }

  /** Kubernetes' own controllers may write the object meanwhile. */
  private void restoreManagers(String path, ObjectNode created, JsonNode managedFields)
      throws IOException {
    var live = created;
    for (int attempt = 1; ; attempt++) {
      try {
        live.withObject("/metadata").set("managedFields", managedFields);
        send("PUT", path, live);
        return;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
          throw e;
        }
        live = send("GET", path, null);
      }
    }
  }

  /** Null if the server answers 404. */
  private ObjectNode send(String method, String path, JsonNode body) throws IOException {
    var answer = client.raw(path, method, body == null ? null : Json.text(body));
    return answer == null ? null : (ObjectNode) Json.PLAIN.readTree(answer);
  }

  private static String describe(JsonNode object) {
    var namespace = object.at("/metadata/namespace").asText();
    return "%s %s%s"
        .formatted(
            object.path("kind").asText(),
            namespace.isEmpty() ? "" : namespace + "/",
            object.at("/metadata/name").asText());
  }
}
