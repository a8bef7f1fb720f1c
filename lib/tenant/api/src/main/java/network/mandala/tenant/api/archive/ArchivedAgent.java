package network.mandala.tenant.api.archive;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;

/** One agent, with nothing that holds only at the provider that it came from. */
public record ArchivedAgent(
    String name,
    @JsonPropertyDescription("An Agent's spec that names no Secret, artifact or repository.")
        JsonNode spec,
    @JsonPropertyDescription("The fields of the spec that no push gave, in the form of fieldsV1.")
        JsonNode manualFields,
    @JsonPropertyDescription("What later pushes need to know.") Map<String, String> annotations,
    boolean suspended,
    @JsonPropertyDescription("A tar.gz; absent for an image.") ArchivedBlob source,
    @JsonPropertyDescription("By the JSON pointer of their field in the spec.")
        Map<String, ArchivedImage> images,
    ArchivedSecrets secrets) {

  public ArchivedAgent {
    TenantError.require(
        name != null && name.matches("[a-z0-9][a-z0-9-]{0,62}") && spec != null && spec.isObject(),
        "an agent needs a spec, and a name of lowercase letters, digits and dashes");
    manualFields = manualFields == null || manualFields.isNull() ? Json.object() : manualFields;
    annotations = annotations == null ? Map.of() : Map.copyOf(annotations);
    images = images == null ? Map.of() : Map.copyOf(images);
    secrets = secrets == null ? new ArchivedSecrets(null, null, null, null) : secrets;
  }

  public ArchivedAgent with(ArchivedSecrets others) {
    return new ArchivedAgent(
        name, spec, manualFields, annotations, suspended, source, images, others);
  }

  public boolean hasVolume() {
    return spec.hasNonNull("storage");
  }

  public List<Engine> engines() {
    return Stream.of(Engine.values())
        .filter(engine -> spec.path("databases").hasNonNull(engine.word()))
        .toList();
  }
}
