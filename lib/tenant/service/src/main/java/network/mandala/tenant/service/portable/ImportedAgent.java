package network.mandala.tenant.service.portable;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.spec.FieldSet;
import network.mandala.agent.spec.GeneratedSecret;
import network.mandala.crds.agent.SecretLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.archive.ArchivedImage;
import network.mandala.tenant.api.error.TenantError;

/** Makes the objects of an archive's agent, whose author may be anybody. */
public record ImportedAgent(ArchivedAgent content) {
  private static final Set<String> BUILD_FILES = Set.of("npmrc", "pipConf");

  /** Refuses what could name a Secret of the installation or of another agent. */
  public ImportedAgent {
    for (var field : PortableAgent.LOCAL_FIELDS) {
      TenantError.require(
          content.spec().at(field).isMissingNode(),
          "an archive may not set spec%s, and that of agent %s does"
              .formatted(field.replace('/', '.'), content.name()));
    }
    var generated =
        content.spec().path("generatedSecrets").valueStream().map(JsonNode::asText).toList();
    TenantError.require(
        ArchivedImage.FIELDS.containsAll(content.images().keySet())
            && BUILD_FILES.containsAll(content.secrets().build().keySet())
            && generated.containsAll(content.secrets().generated().keySet())
            && Stream.of("source", "build", "frontend")
                .allMatch(it -> !content.spec().has(it) || content.spec().get(it).isObject()),
        "agent %s has an image or a secret that fits no field of its spec"
            .formatted(content.name()));
  }

  /** Each function stores something here, and says where. */
  public ObjectNode spec(
      Function<ArchivedBlob, String> sources,
      Function<ArchivedImage, String> images,
      Function<Map<String, String>, Map<String, SecretKey>> secrets) {
    ObjectNode spec = content.spec().deepCopy();
    if (content.source() != null) {
      spec.withObjectProperty("source").put("artifact", sources.apply(content.source()));
    }
    content
        .images()
        .forEach(
            (field, image) -> {
              var pointer = JsonPointer.compile(field);
              spec.withObject(pointer.head())
                  .put(pointer.last().getMatchingProperty(), images.apply(image));
            });
    secrets
        .apply(content.secrets().given())
        .forEach(
            (name, key) ->
                spec.withObjectProperty("secretEnv").set(name, Json.PLAIN.valueToTree(key)));
    secrets
        .apply(content.secrets().build())
        .forEach(
            (name, key) -> spec.withObjectProperty("build").set(name, Json.PLAIN.valueToTree(key)));
    return spec;
  }

  /** The part of that spec that a later push must keep. */
  public ObjectNode manualPart(ObjectNode spec) {
    return FieldSet.parse(content.manualFields()).extract(spec);
  }

  /** Those that a push would have written, in a new map. */
  public Map<String, String> annotations(ObjectNode spec) {
    var kept = new TreeMap<>(content.annotations());
    kept.keySet().retainAll(PortableAgent.ANNOTATIONS);
    if (content.annotations().containsKey(ResourceAnnotations.WITHOUT_COMPILERS)) {
      kept.put(ResourceAnnotations.WITHOUT_COMPILERS, spec.at("/source/artifact").asText());
    }
    return kept;
  }

  /** The annotations that hold the program back, and spare it its release command. */
  public static Map<String, String> marks(String archive, ObjectNode spec) {
    var source = spec.at("/source/artifact").asText(spec.at("/source/image").asText());
    return Map.of(
        ResourceAnnotations.IMPORTING,
        "true",
        ResourceAnnotations.IMPORTED,
        new ImportRecord(archive, source).annotation());
  }

  /** As the operator makes them. */
  public List<Secret> generatedSecrets(String project, String namespace, String agent) {
    return content.secrets().generated().entrySet().stream()
        .map(
            secret ->
                new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace(namespace)
                    .withName(new GeneratedSecret(agent, secret.getKey()).key().name())
                    .addToLabels(SecretLabels.of(project, agent))
                    .addToLabels(LabelKeys.COMPONENT, GeneratedSecret.COMPONENT)
                    .addToAnnotations(ObjectAnnotations.RETAIN, "true")
                    .addToAnnotations(ObjectAnnotations.CREATE_ONCE, "true")
                    .endMetadata()
                    .addToData(
                        secret.getKey(),
                        Base64.getEncoder().encodeToString(secret.getValue().getBytes(UTF_8)))
                    .build())
        .toList();
  }
}
