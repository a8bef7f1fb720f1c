package network.mandala.admin.backup;

import static network.mandala.admin.backup.SavedObjects.saved;
import static network.mandala.admin.backup.SavedObjects.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrdSchemasTest {
  @Test
  void missingKindsFieldsAndValuesAreNamedButNoTextOfATenant() throws IOException {
    var schemas =
        new CrdSchemas(Map.of(ResourceKind.AGENT, released("45642b3", ResourceKind.AGENT)));
    var agent =
        saved(
            "Agent a a",
            "spec: {access: members, runtime: cobol, env: {ANY: x}}, status: {releases: [{id: r, commit: c}]}");

    assertThat(schemas.unknownIn(List.of(agent, saved("Spore s s", ""), saved("Secret s t", ""))))
        .containsExactly(
            "Agent spec.access",
            "Agent spec.runtime=cobol",
            "Agent status.releases.commit",
            "Spore");
  }

  @ParameterizedTest
  @ValueSource(strings = {"45642b3", "4ab611b0", "aafff766", "d252304c", "b3620170"})
  void everyFieldOfAReleaseCanBeRestored(String release) throws IOException {
    for (var kind : Stream.of(ResourceKind.values()).filter(ResourceKind::isCustom).toList()) {
      var current =
          read("../../charts/mandala/files/crds", kind)
              .at("/spec/versions/0/schema/openAPIV3Schema");
      var object = ((ObjectNode) withEveryField(released(release, kind))).put("kind", kind.kind());

      assertThat(object.path("spec")).isNotEmpty();
      assertThat(
              new CrdSchemas(Map.of(kind, current))
                  .unknownIn(List.of(new SavedObject(object, null))))
          .isEmpty();
    }
  }

  private static JsonNode withEveryField(JsonNode schema) {
    if (schema.has("enum")) {
      return schema.get("enum").get(0);
    }
    if (schema.has("items")) {
      return Json.PLAIN.createArrayNode().add(withEveryField(schema.get("items")));
    }
    var object = Json.object();
    schema.optional("additionalProperties").ifPresent(it -> object.set("any", withEveryField(it)));
    schema.path("properties").forEachEntry((name, it) -> object.set(name, withEveryField(it)));
    return object;
  }

  private static JsonNode released(String release, ResourceKind kind) throws IOException {
    return read("../../crds/src/test/resources/released/" + release, kind);
  }

  private static JsonNode read(String folder, ResourceKind kind) throws IOException {
    return yaml(Files.readString(Path.of(folder, kind.plural() + ".mandala.network.yaml")));
  }
}
