package network.mandala.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryMoveTest {
  private static final RegistryMove MOVE = new RegistryMove("old.example:5000", "new.example");

  @ParameterizedTest
  @CsvSource({
    "old.example:5000/demo/model:v1, new.example/demo/model:v1",
    "OLD.example:5000/demo/model, new.example/demo/model",
    "oci://old.example:5000/demo/model, oci://new.example/demo/model",
    "oci:///demo/model, oci:///demo/model",
    "demo/model, demo/model",
    "old.example:50000/demo/model, old.example:50000/demo/model",
    "mirror.example/old.example:5000/model, mirror.example/old.example:5000/model",
    "https://old.example:5000/model, https://old.example:5000/model"
  })
  void onlyTheHostOfAReferenceIntoTheOldRegistryChanges(String saved, String moved) {
    var runner = Json.object().put("kind", "Runner");
    runner.withObject("/spec/model").put("source", saved);

    assertThat(MOVE.applyTo(runner).at("/spec/model/source").asText()).isEqualTo(moved);
  }

  @Test
  void theResolvedTagsOfAWaitingReleaseMove() {
    var agent = Json.object().put("kind", "Agent");
    agent
        .withArray("/status/resolvedTags/images")
        .add("docker.io/library/nginx:1@sha256:a")
        .add("old.example:5000/demo/shop:v1@sha256:b");

    assertThat(MOVE.applyTo(agent).at("/status/resolvedTags/images"))
        .extracting(JsonNode::asText)
        .containsExactly("docker.io/library/nginx:1@sha256:a", "new.example/demo/shop:v1@sha256:b");
  }

  /** A hash is the start of the SHA-256 of the value as JSON, as the operator writes it. */
  @Test
  void aSourceThatTheOperatorWroteRemainsTheOperators() throws IOException {
    var agent =
        new YAMLMapper()
            .readTree(
                """
                kind: Agent
                metadata: {annotations: {mandala.network/git-fields: "runtime=11111111 source/artifact=4c558be8"}}
                spec: {source: {artifact: "old.example:5000/demo/shop/source"}}
                """);

    assertThat(MOVE.applyTo(agent).at("/metadata/annotations"))
        .extracting(JsonNode::asText)
        .containsExactly("runtime=11111111 source/artifact=fd10deed");
  }

  @Test
  void everyFieldOfTheCrdsThatIsNamedLikeAReferenceMoves() throws IOException {
    try (var files = Files.list(Path.of("../../charts/mandala/files/crds"))) {
      for (var file : files.toList()) {
        var crd = new YAMLMapper().readTree(file.toFile());
        var fields = new ArrayList<String>();
        collectTexts(crd.at("/spec/versions/0/schema/openAPIV3Schema"), "", fields);

        assertThat(RegistryMove.references(ResourceKind.of(crd.at("/spec/names"))))
            .filteredOn(pointer -> !pointer.startsWith("/metadata"))
            .containsExactlyInAnyOrderElementsOf(
                fields.stream()
                    .filter(
                        field ->
                            field.matches(
                                "(?i).*(image|images/\\*|artifact|builder|/source|registry/host)"))
                    .toList());
      }
    }
  }

  private static void collectTexts(JsonNode schema, String pointer, List<String> fields) {
    if (schema.path("type").asText().equals("string")) {
      fields.add(pointer);
    }
    if (schema.has("items")) {
      collectTexts(schema.get("items"), pointer + "/*", fields);
    }
    schema
        .path("properties")
        .forEachEntry((name, field) -> collectTexts(field, pointer + "/" + name, fields));
  }
}
