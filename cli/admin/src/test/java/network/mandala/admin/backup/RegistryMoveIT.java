package network.mandala.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mandala.cli.CommandRun;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A backup is restored into an installation whose registry has another address. */
class RegistryMoveIT {
  private static final String TENANT = "mandala-project-demo";

  @RegisterExtension static final ApiServer OLD = ApiServer.alone();
  @RegisterExtension static final ApiServer NEW = ApiServer.alone();

  @TempDir Path folder;

  @Test
  void everyReferenceFollowsAndWhatIsSignedOrATenantsTextStays() throws Exception {
    var backup = folder.resolve("backup").toString();
    // Both run at first, so that their ports differ.
    try (var to = EmptyInstallation.install(NEW, folder.resolve("new"))) {
      Reference saved;
      try (var from = EmptyInstallation.install(OLD, folder.resolve("old"))) {
        saved = addProject(from);
        CommandRun.of("", "backup create", backup, "--kubeconfig=" + OLD.kubeconfig()).ok();
      }

      var restore =
          CommandRun.of("", "backup restore --yes", backup, "--kubeconfig=" + NEW.kubeconfig());

      restore.ok();
      assertThat(restore.err()).contains("the registry moves from " + saved.host());
      var moved = new Reference(to.host(), saved.repository(), saved.selector());
      for (var object : objects(saved)) {
        var expected =
            content(OLD, object)
                .replace(saved.host(), to.host())
                .replace(to.host() + "/KEPT", saved.host() + "/KEPT");
        assertThat(content(NEW, object)).isEqualTo(expected);
      }
      assertThat(to.client().manifest(moved.with("v1")).digest().value())
          .isEqualTo(saved.selector());
      new ArtifactStore(to.client())
          .pull(moved, folder.resolve("pulled"), 1 << 20, Progress.SILENT);
      var data = NEW.client().secrets().inNamespace(TENANT).withName("receipt").require().getData();
      var receipt =
          JobReceipt.of(
              Json.PLAIN.readValue(
                  decode(data.get("receipt.json")), new TypeReference<Map<String, Object>>() {}));
      assertThat(receipt.isSigned()).isTrue();
      assertThat(receipt.members()).containsEntry("image", saved.toString());
    }
  }

  /** Returns the artifact that all of its objects name. */
  private Reference addProject(EmptyInstallation registry) throws IOException {
    var source = Files.createDirectory(folder.resolve("source"));
    Files.writeString(source.resolve("index.js"), "1");
    var artifact =
        new ArtifactStore(registry.client())
            .pushUnderTag(
                source,
                Reference.parse(registry.host() + "/demo/shop:v1"),
                Limits.DEFAULT,
                Progress.SILENT)
            .reference();
    for (var object : objects(artifact)) {
      var collection = ResourceKind.of(object).path(object.at("/metadata/namespace").asText());
      var created =
          (ObjectNode) Json.PLAIN.readTree(OLD.client().raw(collection, "POST", Json.text(object)));
      if (object.has("status")) {
        OLD.client()
            .raw(
                path(object) + "/status",
                "PUT",
                Json.text(created.set("status", object.get("status"))));
      }
    }
    var receipt =
        JobReceipt.sign(
            Map.of("image", artifact.toString()), Ed25519PrivateKey.generate(new SecureRandom()));
    OLD.client()
        .resource(TestResources.secret(TENANT, "receipt", Map.of("receipt.json", receipt.json())))
        .create();
    return artifact;
  }

  private static List<JsonNode> objects(Reference artifact) throws IOException {
    var yaml =
        Files.readString(Path.of("src/test/resources/backup/references.yaml"))
            .replace("@HOST@", artifact.host())
            .replace("@PINNED@", artifact.toString());
    try (var documents = new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
      return documents.readAll();
    }
  }

  /** All of it but what an API server or a restore assigns, with the data of a Secret decoded. */
  private static String content(ApiServer api, JsonNode object) throws IOException {
    var live = (ObjectNode) Json.PLAIN.readTree(api.client().raw(path(object)));
    var metadata = live.withObject("/metadata").retain("annotations");
    metadata
        .withObjectProperty("annotations")
        .remove(List.of(ResourceAnnotations.FIRST_CREATED, ResourceAnnotations.RESTORED_AT));
    if (ResourceKind.of(live) == ResourceKind.SECRET) {
      var data = live.withObject("/data");
      data.deepCopy().forEachEntry((key, value) -> data.put(key, decode(value.asText())));
    }
    return live.toPrettyString();
  }

  private static String path(JsonNode object) {
    return ResourceKind.of(object).path(object.at("/metadata/namespace").asText())
        + "/"
        + object.at("/metadata/name").asText();
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), UTF_8);
  }
}
