package network.mandala.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.admin.backup.ScheduledChart.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mandala.cli.CommandRun;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.registry.Credentials;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.Transport;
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

  private record Registry(String host, RunningProgram program, RegistryClient client)
      implements AutoCloseable {
    @Override
    public void close() {
      client.close();
      program.close();
    }
  }

  @Test
  void everyReferenceFollowsAndWhatIsSignedOrATenantsTextStays() throws Exception {
    var backup = folder.resolve("backup").toString();
    // Both run at first, so that their ports differ.
    try (var to = install(NEW, "new")) {
      Reference saved;
      try (var from = install(OLD, "old")) {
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

  private Registry install(ApiServer api, String name) throws IOException, InterruptedException {
    String host;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      host = "127.0.0.1:" + socket.getLocalPort();
    }
    new ScheduledChart(api)
        .helm(
            "install",
            "mandala",
            "../../charts/mandala",
            "--create-namespace",
            "--set=domain=agents.example.com,crds.install=false,webhook.enabled=false",
            "--set=ledger.enabled=false,bridge.enabled=false",
            "--set=registry.insecure=true,registry.ingress.enabled=false,registry.host=" + host);
    // A restore waits for them, and there is no kubelet.
    for (var deployment :
        api.client().apps().deployments().inNamespace(NAMESPACE).list().getItems()) {
      int all = deployment.getSpec().getReplicas();
      var status = Map.of("replicas", all, "readyReplicas", all, "availableReplicas", all);
      api.client()
          .resource(deployment)
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("status", status)));
    }
    var home = Files.createDirectory(folder.resolve(name));
    var config =
        Files.writeString(
            home.resolve("registry.yml"),
            "{version: 0.1, storage: {inmemory: {}}, catalog: {maxentries: 1000}, http: {addr: '%s'}}"
                .formatted(host));
    var program =
        RunningProgram.start(
            home,
            "registry",
            List.of("serve", config.toString()),
            Map.of("OTEL_TRACES_EXPORTER", "none"));
    var client = new RegistryClient(host, Credentials.ANONYMOUS, Transport.PLAIN);
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> client.repositories().isEmpty());
    return new Registry(host, program, client);
  }

  /** Returns the artifact that all of its objects name. */
  private Reference addProject(Registry registry) throws IOException {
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
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("receipt")
                .withNamespace(TENANT)
                .endMetadata()
                .addToStringData("receipt.json", receipt.json())
                .build())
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

  /** All of it but what an API server assigns, with the data of a Secret decoded. */
  private static String content(ApiServer api, JsonNode object) throws IOException {
    var live = (ObjectNode) Json.PLAIN.readTree(api.client().raw(path(object)));
    live.withObject("/metadata").retain("name", "annotations");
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
