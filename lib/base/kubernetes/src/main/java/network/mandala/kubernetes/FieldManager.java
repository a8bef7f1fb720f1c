package network.mandala.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;

/** Writes resources under one field manager name. */
public record FieldManager(String name) {
  public static final FieldManager CLI = new FieldManager("mandala-cli");
  public static final FieldManager BRIDGE = new FieldManager("mandala-bridge");

  /** Applies a spec without annotations. */
  public void apply(
      KubernetesClient client,
      Class<? extends HasMetadata> type,
      String namespace,
      String name,
      Map<String, Object> spec) {
    apply(client, type, namespace, name, Map.of(), spec);
  }

  /**
   * Applies exactly these fields server-side, and takes over those that another manager owns.
   *
   * @param namespace null for a cluster-scoped resource
   */
  public void apply(
      KubernetesClient client,
      Class<? extends HasMetadata> type,
      String namespace,
      String name,
      Map<String, String> annotations,
      Map<String, Object> spec) {
    resource(client, type, namespace, name, annotations, spec)
        .patch(context(PatchType.SERVER_SIDE_APPLY).withForce(true).build());
  }

  /**
   * As above, to an object as it was read: fails with 409 if it has changed since. Returns the
   * result.
   */
  public <T extends HasMetadata> T apply(
      KubernetesClient client,
      Class<T> type,
      ObjectMeta read,
      Map<String, String> annotations,
      Map<String, Object> spec) {
    var resource = resource(client, type, read.getNamespace(), read.getName(), annotations, spec);
    resource.item().getMetadata().setResourceVersion(read.getResourceVersion());
    return client
        .getKubernetesSerialization()
        .convertValue(
            resource.patch(context(PatchType.SERVER_SIDE_APPLY).withForce(true).build()), type);
  }

  /** Fails as applying the spec would, but stores nothing. Returns the resulting spec. */
  public Map<String, Object> dryRun(
      KubernetesClient client,
      Class<? extends HasMetadata> type,
      String namespace,
      String name,
      Map<String, Object> spec) {
    return resource(client, type, namespace, name, Map.of(), spec)
        .patch(
            context(PatchType.SERVER_SIDE_APPLY).withForce(true).withDryRun(List.of("All")).build())
        .get("spec");
  }

  private static Resource<GenericKubernetesResource> resource(
      KubernetesClient client,
      Class<? extends HasMetadata> type,
      String namespace,
      String name,
      Map<String, String> annotations,
      Map<String, Object> spec) {
    var kind = ResourceDefinitionContext.fromResourceType(type);
    var wanted =
        new GenericKubernetesResourceBuilder()
            .withApiVersion(kind.getGroup() + "/" + kind.getVersion())
            .withKind(kind.getKind())
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(name)
            .withAnnotations(annotations)
            .endMetadata()
            .addToAdditionalProperties("spec", spec)
            .build();
    var resources = client.genericKubernetesResources(kind);
    return namespace == null
        ? resources.resource(wanted)
        : resources.inNamespace(namespace).resource(wanted);
  }

  /** Sends a JSON merge patch, in which null removes a field. A later apply keeps these fields. */
  public <T> T merge(Resource<T> resource, Map<String, Object> patch) {
    return resource.patch(context(PatchType.JSON_MERGE).build(), Serialization.asJson(patch));
  }

  /** Sets annotations by a merge patch. A null value removes one. */
  public <T> T annotate(Resource<T> resource, Map<String, String> annotations) {
    return merge(resource, Map.of("metadata", Map.of("annotations", annotations)));
  }

  /** Sends a JSON patch (RFC 6902). */
  public <T> T patch(Resource<T> resource, String operations) {
    return resource.patch(context(PatchType.JSON).build(), operations);
  }

  /** Sends a JSON merge patch that, like an apply, fails for a field that the CRD lacks. */
  public <T> T mergeStrictly(Resource<T> resource, JsonNode patch) {
    return resource.patch(strictMerge().build(), patch.toString());
  }

  /** Fails as that would, but stores nothing. */
  public void dryRunMerge(Resource<?> resource, JsonNode patch) {
    resource.patch(strictMerge().withDryRun(List.of("All")).build(), patch.toString());
  }

  private PatchContext.Builder strictMerge() {
    return context(PatchType.JSON_MERGE).withFieldValidation("Strict");
  }

  /** Adds to a set of fields in the form of fieldsV1. */
  public static void unite(ObjectNode into, JsonNode fields) {
    fields.forEachEntry((name, below) -> unite(into.withObjectProperty(name), below));
  }

  private PatchContext.Builder context(PatchType type) {
    return new PatchContext.Builder().withPatchType(type).withFieldManager(name);
  }
}
