package network.mandala.admin.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.RestoreAnnotations;

/**
 * Creates the saved objects while the operator is stopped, because it would give a Project a new
 * ID. An object that an interrupted run has created is completed. One instance per restore.
 */
final class ResourceImport {
  /** The statuses that are about one object: bad, too large, or invalid. */
  private static final Set<Integer> REJECTED = Set.of(400, 413, 422);

  private static final Pattern UID = Pattern.compile("[0-9a-z-]+");
  private static final int ATTEMPTS = 5;
  private static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final String registryHost;
  private final Instant now;
  private final Set<String> storageClasses;
  private final Map<String, String> newUids = new HashMap<>();
  private final Set<String> namespaces = new HashSet<>();
  private final Set<String> contestedNames = new HashSet<>();

  /**
   * @param registryHost of this installation
   */
  ResourceImport(KubernetesClient client, String registryHost, Instant now) {
    this.registryHost = registryHost;
    this.now = now;
    this.client = client;
    storageClasses =
        client.storage().v1().storageClasses().list().getItems().stream()
            .map(storageClass -> storageClass.getMetadata().getName())
            .collect(Collectors.toSet());
  }

  /** Returns a line for each object that this cluster rejects. */
  List<String> create(RestorePlan plan, SavedResources resources)
      throws IOException, InterruptedException {
    var rejected = new ArrayList<String>();
    resources.forEachOf(
        plan,
        saved ->
            tryRestore(saved)
                .ifPresent(why -> rejected.add(saved.describe() + " was not restored" + why)));
    plan.objects().forEach(this::followDiscardedClaims);
    return rejected;
  }

  /** A write of its own, because an earlier run may have created a claim that is skipped now. */
  void writeDataIds(RestorePlan plan, RestoredVolumes volumes) {
    for (var saved : plan.objects()) {
      if (saved.kind() == ResourceKind.CLAIM
          && newUids.containsKey(saved.uid())
          && !saved.label(LabelKeys.AGENT).isEmpty()) {
        var id =
            Collections.singletonMap(ObjectAnnotations.DATA_ID, volumes.dataId(saved).orElse(null));
        FieldManager.CLI.annotate(
            client.persistentVolumeClaims().inNamespace(saved.namespace()).withName(saved.name()),
            id);
      }
    }
  }

  /** Returns the end of a sentence that says why it failed. */
  private Optional<String> tryRestore(SavedObject saved) throws IOException, InterruptedException {
    if (!hasOwners(saved)) {
      return Optional.of(", because its owner or namespace was not");
    }
    try {
      restore(saved);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (!REJECTED.contains(e.getCode())) {
        throw e;
      }
      return Optional.of(": " + e.getStatus().getMessage());
    }
  }

  private boolean hasOwners(SavedObject saved) {
    return (saved.namespace().isEmpty() || namespaces.contains(saved.namespace()))
        && saved.owners().stream()
            .allMatch(owner -> newUids.containsKey(owner.path("uid").asText()));
  }

  /** The oldest object gets such a name, so the others must stay younger. */
  private static Optional<String> contestedName(SavedObject saved) {
    var spec = saved.json().path("spec");
    if (saved.kind() == ResourceKind.SPORE) {
      return Optional.of("path " + saved.name());
    }
    if (saved.kind() == ResourceKind.RUNNER) {
      return Optional.of("model " + spec.at("/model/id").asText());
    }
    return spec.optional("frontend").map(_ -> "frontend " + saved.namespace());
  }

  private void restore(SavedObject saved) throws IOException, InterruptedException {
    var kind = saved.kind();
    var name = saved.name();
    if (contestedName(saved).filter(contested -> !contestedNames.add(contested)).isPresent()) {
      Thread.sleep(TIMESTAMP_RESOLUTION);
    }
    var restored =
        RestoredObject.of(
            new RegistryMove(saved.backup().registryHost(), registryHost).applyTo(saved.json()),
            newUids,
            storageClasses,
            Duration.between(Instant.parse(saved.backup().createdAt()), now));
    var collection = kind.path(saved.namespace());
    var path =
        collection + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    var live = create(collection, path, restored.object());
    if (live == null) {
      throw new IOException(
          saved.describe() + " cannot be created: the cluster does not serve its kind");
    }
    newUids.put(saved.uid(), live.at("/metadata/uid").asText());
    if (kind == ResourceKind.NAMESPACE) {
      namespaces.add(name);
    }
    if (!restored.status().isMissingNode()) {
      live = send("PUT", path + "/status", live.set("status", restored.status()));
    }
    if ((kind == ResourceKind.PROJECT || kind == ResourceKind.AGENT)
        && saved.json().path("metadata").has("creationTimestamp")) {
      live = send("PUT", path, withFirstCreation(live, saved));
    }
    if (!restored.managedFields().isMissingNode()) {
      restoreManagers(path, live, restored.managedFields());
    }
  }

  /** The annotation holds the new UID, so it takes a write of its own. */
  private ObjectNode withFirstCreation(ObjectNode live, SavedObject saved) {
    var original = new GenericKubernetesResource();
    original.setMetadata(
        client
            .getKubernetesSerialization()
            .convertValue(saved.json().get("metadata"), ObjectMeta.class));
    live.withObject("/metadata/annotations")
        .put(
            ResourceAnnotations.FIRST_CREATED,
            RestoreAnnotations.firstCreatedValue(
                live.at("/metadata/uid").asText(), RestoreAnnotations.firstCreated(original)));
    return live;
  }

  /** An Agent names them by UID, and is created before them. */
  private void followDiscardedClaims(SavedObject saved) {
    var discarded = saved.annotation(ResourceAnnotations.DISCARDED_CLAIMS);
    var renamed =
        UID.matcher(discarded).replaceAll(uid -> newUids.getOrDefault(uid.group(), uid.group()));
    if (saved.kind() == ResourceKind.AGENT
        && newUids.containsKey(saved.uid())
        && !renamed.equals(discarded)) {
      FieldManager.CLI.annotate(
          client.resources(Agent.class).inNamespace(saved.namespace()).withName(saved.name()),
          Map.of(ResourceAnnotations.DISCARDED_CLAIMS, renamed));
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
}
