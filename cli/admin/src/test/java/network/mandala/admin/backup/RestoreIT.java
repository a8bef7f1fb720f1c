package network.mandala.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import network.mandala.cli.CommandRun;
import network.mandala.cli.TestLedgerSecret;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.LogArchive;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.ledger.change.JdbiChanges;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.Limits;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The command restores old backups. Namespaces do not end on this API server, so each test has a
 * project name of its own.
 */
class RestoreIT {
  private static final Instant SAVED = Instant.parse("2025-01-01T00:00:00Z");
  private static final Instant CREATED = SAVED.minus(Duration.ofDays(10));
  private static final String AGENTS = "agents.mandala.network";
  private static final String IMAGE = "source: {image: example.com/shop}";

  @RegisterExtension static final ApiServer API = ApiServer.alone();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static EmptyInstallation installation;

  @TempDir Path folder;

  @BeforeAll
  static void install(@TempDir Path home) throws IOException, InterruptedException {
    installation = EmptyInstallation.install(API, home.resolve("registry"));
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  @AfterEach
  void deleteProjects() {
    API.client().resources(Project.class).delete();
  }

  @Test
  void everyPeriodOfAProjectBeginsAgainAtTheRestore() throws Exception {
    var start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    var mark = "unneeded-%d-0123456789ab".formatted(SAVED.getEpochSecond());
    backUpWithImage("unpaid", mark, project("unpaid", "p1", "funding: {reclaimAfter: 7d}"));

    restore().ok();

    assertThat(ProjectBlock.periodsStart(liveProject("unpaid"), start).orElseThrow())
        .isAfterOrEqualTo(start);
    assertThat(installation.client().tags("unpaid/shop"))
        .filteredOn(tag -> tag.startsWith("unneeded-"))
        .singleElement()
        .extracting(tag -> Instant.ofEpochSecond(Long.parseLong(tag.split("-")[1])))
        .matches(marked -> !marked.isBefore(start), "is marked as of the restore");
  }

  @Test
  void whatWasClosedAfterTheFullBackupStaysClosed() throws IOException {
    var binding =
        """
        kind: RoleBinding
        metadata: {name: former, namespace: mandala-project-closed, uid: b1}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala-tenant-edit}
        """;
    backUp(
        folder,
        SAVED,
        project("closed", "p1", ""),
        agent("closed", "shop", "domains: [shop.example.org], frontend: {image: example.com/f}"),
        agent("closed", "deleted", ""),
        binding);
    backUp(
        folder.resolve("later"),
        SAVED.plusSeconds(3600),
        project("closed", "p1", "block: {reason: spam}"),
        agent("closed", "shop", "access: private"));

    var restore = restore();

    restore.ok();
    assertThat(liveProject("closed").getSpec().block()).isNotNull();
    assertThat(liveAgent("closed", "shop").getSpec().access()).isEqualTo(Access.PRIVATE);
    assertThat(liveAgent("closed", "deleted")).isNull();
    assertThat(
            API.client()
                .resources(RoleBinding.class)
                .inNamespace("mandala-project-closed")
                .list()
                .getItems())
        .isEmpty();
    assertThat(restore.err()).contains("Agent mandala-project-closed/deleted");
  }

  @Test
  void aNewProjectOfADeletedOnesNameGetsNeitherItsObjectsNorItsImages() throws Exception {
    backUpWithImage("reused", "v1", project("reused", "first", ""), agent("reused", "shop", ""));
    backUp(folder.resolve("later"), SAVED.plusSeconds(3600), project("reused", "second", ""));

    restore().ok();

    assertThat(liveProject("reused").getStatus().projectId()).isEqualTo("second");
    assertThat(liveAgent("reused", "shop")).isNull();
    assertThat(installation.client().tags("reused/shop")).isEmpty();
  }

  @Test
  void archivedLogsAreReadAgainButNotThoseOfAnEarlierAgentOfTheName() throws IOException {
    var logs =
        new LogArchive(Map.of())
            .with(
                new LogArchive.Run("shop", "shop-1", 0),
                List.of(CREATED.minusSeconds(1) + " earlier", CREATED.plusSeconds(1) + " own"),
                SAVED.plus(Duration.ofDays(1)),
                1 << 20);
    var archive =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(LogArchive.NAME)
            .withNamespace("mandala-project-logs")
            .withUid("c1")
            .endMetadata()
            .withBinaryData(logs.entries())
            .build();
    backUp(folder, SAVED, project("logs", "p1", ""), agent("logs", "shop", ""), Json.text(archive));

    restore().ok();

    assertThat(command("agent logs shop --project logs").ok())
        .contains("own")
        .doesNotContain("earlier");
  }

  @Test
  void theOperatorCanStillRemoveARestoredLogAndAnAgentGetsNoFurtherManager() throws IOException {
    var owned =
        "managedFields: [{manager: first, operation: Apply, apiVersion: %s, fieldsType: FieldsV1, fieldsV1: %s}], uid:";
    var key = "01000000000_shop_shop-1_0";
    var archive =
        "{kind: ConfigMap, metadata: {name: %s, namespace: mandala-project-owned, %s c1}, binaryData: {%s: AA==}}"
            .formatted(
                LogArchive.NAME,
                owned.formatted("v1", "{'f:binaryData': {'f:" + key + "': {}}}"),
                key);
    var agent =
        agent("owned", "shop", "")
            .replace(
                "uid:",
                owned.formatted(ResourceKind.AGENT.apiVersion(), "{'f:spec': {'f:source': {}}}"));
    backUp(folder, SAVED, project("owned", "p1", ""), agent, archive);
    restore().ok();
    var empty =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(LogArchive.NAME)
            .withNamespace("mandala-project-owned")
            .endMetadata()
            .build();
    assertThat(API.client().resource(empty).require().getBinaryData()).hasSize(1);

    var applied = API.client().resource(empty).fieldManager("first").serverSideApply();

    assertThat(applied.getBinaryData()).isEmpty();
    assertThat(liveAgent("owned", "shop").getMetadata().getManagedFields())
        .extracting(ManagedFieldsEntry::getManager)
        .containsExactly("first");
  }

  @Test
  void auditRecordsAreReadAgainButNotThoseOfAnEarlierProjectOfTheName() throws IOException {
    var changes = new JdbiChanges(MYSQL.ledger().database());
    changes.begun(CREATED.minusSeconds(1), "02".repeat(33), "earlier", "audited", "192.0.2.1");
    changes.begun(CREATED.plusSeconds(1), "02".repeat(33), "own", "audited", "192.0.2.1");
    backUp(folder, SAVED, project("audited", "p1", ""));

    restore().ok();

    var settings = MYSQL.settings();
    var ledger = TestLedgerSecret.of(ScheduledChart.NAMESPACE, settings);
    API.client().resource(ledger).create();
    try {
      assertThat(command("project changes audited").ok()).contains("own").doesNotContain("earlier");
    } finally {
      API.client().resource(ledger).delete();
    }
  }

  @Test
  void aDiscardedClaimIsKnownByItsNewUid() throws IOException {
    var claim =
        """
        kind: PersistentVolumeClaim
        metadata: {name: shop-data, namespace: mandala-project-dropped, uid: old-claim}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """;
    var agent =
        agent("dropped", "shop", "")
            .replace("uid:", "annotations: {mandala.network/discarded-claims: old-claim}, uid:");
    backUp(folder, SAVED, project("dropped", "p1", ""), agent, claim);

    restore().ok();

    var claims = API.client().persistentVolumeClaims().inNamespace("mandala-project-dropped");
    assertThat(liveAgent("dropped", "shop").getMetadata().getAnnotations())
        .containsEntry(
            "mandala.network/discarded-claims",
            claims.withName("shop-data").require().getMetadata().getUid());
  }

  @Test
  void aClaimWithoutItsDataLosesTheIdOfThatData() throws IOException {
    var claim =
        """
        kind: PersistentVolumeClaim
        metadata:
          name: shop-data
          namespace: mandala-project-emptied
          uid: old-claim
          labels: {mandala.network/agent: shop}
          annotations: {mandala.network/data-id: first, own: kept}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """;
    backUp(folder, SAVED, project("emptied", "p1", ""), agent("emptied", "shop", ""), claim);

    restore().ok();

    var claims = API.client().persistentVolumeClaims().inNamespace("mandala-project-emptied");
    assertThat(claims.withName("shop-data").require().getMetadata().getAnnotations())
        .containsOnlyKeys("own");
  }

  @Test
  void staleCrdsAreRefusedBeforeAnythingIsChanged() throws IOException {
    backUp(folder, SAVED, project("stale", "p1", ""), agent("stale", "shop", "access: members"));
    var released = Path.of("../../crds/src/test/resources/released/4ab611b0/" + AGENTS + ".yaml");
    var current = replaceAgentSchema(new YAMLMapper().readTree(released.toFile()));
    try {
      assertThat(restore().failed()).contains("nothing was restored", "Agent spec.access");
      assertThat(liveProject("stale")).isNull();
    } finally {
      replaceAgentSchema(current);
    }
  }

  /** Waits until the API server stores by the new schema, and returns the one before. */
  private static JsonNode replaceAgentSchema(JsonNode schema) throws IOException {
    var path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + AGENTS;
    var crd = Json.PLAIN.readTree(API.client().raw(path));
    var before = crd.withObject("/spec/versions/0/schema").replace("openAPIV3Schema", schema);
    // Another test may have installed the chart's guard, whose removal takes a moment.
    API.client()
        .genericKubernetesResources(
            "admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding")
        .withName("mandala-crd-fields")
        .delete();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> API.client().raw(path, "PUT", Json.text(crd)) != null);
    var probe = Json.text(objects(agent("x", "probe", "access: members")).getFirst());
    var dryRun = ResourceKind.AGENT.path("default") + "?dryRun=All";
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(
            () ->
                API.client()
                        .raw(dryRun, "POST", probe.replace("mandala-project-x", "default"))
                        .contains("members")
                    == schema.at("/properties/spec/properties").has("access"));
    return before;
  }

  private CommandRun restore() {
    return command("backup restore --yes", folder.toString());
  }

  private static CommandRun command(String words, String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.add("--kubeconfig=" + API.kubeconfig());
    return CommandRun.of("", words, all.toArray(String[]::new));
  }

  /** Afterward, only the backup has the image. */
  private void backUpWithImage(String project, String tag, String... resources)
      throws IOException, InterruptedException {
    var owner = objects("{kind: Project, metadata: {name: %s}}".formatted(project)).getFirst();
    API.client().raw(ResourceKind.PROJECT.path(""), "POST", Json.text(owner));
    var image = new Reference(installation.host(), project + "/shop", tag);
    var pushed =
        new ArtifactStore(installation.client())
            .pushUnderTag(
                Path.of("src/test/resources/backup"), image, Limits.DEFAULT, Progress.SILENT)
            .reference();
    backUp(folder, SAVED, resources);
    deleteProjects();
    var manifest =
        URI.create(
            "http://%s/v2/%s/manifests/%s"
                .formatted(image.host(), image.repository(), pushed.selector()));
    try (var http = HttpClient.newHttpClient()) {
      http.send(HttpRequest.newBuilder(manifest).DELETE().build(), BodyHandlers.discarding());
    }
    assertThat(installation.client().tags(image.repository())).isEmpty();
  }

  /** A backup of the installation in the first format, with these resources instead of its own. */
  private static void backUp(Path path, Instant at, String... resources) throws IOException {
    command("backup create", path.toString()).ok();
    var backup = new BackupFolder(path);
    try (var out = backup.writeCompressed(BackupFolder.RESOURCES)) {
      var objects = new ArrayList<>(objects(resources));
      objects.sort(Comparator.comparing(ResourceKind::of));
      for (var object : objects) {
        out.write((Json.text(object) + "\n").getBytes(UTF_8));
      }
    }
    var file = backup.file(BackupFolder.MANIFEST);
    var manifest = (ObjectNode) Json.PLAIN.readTree(file.toFile());
    Files.delete(file);
    manifest.put("format", 1).put("createdAt", at.toString()).remove("problems");
    Files.write(file, Json.bytes(manifest.putPOJO("checksums", backup.checksums())));
  }

  private static List<ObjectNode> objects(String... yaml) throws IOException {
    try (var documents =
        new YAMLMapper()
            .readerFor(JsonNode.class)
            .<ObjectNode>readValues(String.join("\n---\n", yaml))) {
      var objects = documents.readAll();
      objects.forEach(object -> object.put("apiVersion", ResourceKind.of(object).apiVersion()));
      return objects;
    }
  }

  private static String project(String name, String uid, String spec) {
    return """
        kind: Project
        metadata: {name: %1$s, uid: %2$s, creationTimestamp: "%4$s"}
        spec: {%3$s}
        status: {projectId: %2$s}
        ---
        kind: Namespace
        metadata: {name: mandala-project-%1$s, uid: namespace-%2$s}
        """
        .formatted(name, uid, spec, CREATED);
  }

  private static String agent(String project, String name, String spec) {
    return """
        kind: Agent
        metadata: {name: %2$s, namespace: mandala-project-%1$s, uid: agent-%2$s, creationTimestamp: "%5$s"}
        spec: {%4$s, %3$s}
        """
        .formatted(project, name, spec, IMAGE, CREATED);
  }

  private static Project liveProject(String name) {
    return API.client().resources(Project.class).withName(name).get();
  }

  private static Agent liveAgent(String project, String name) {
    return API.client()
        .resources(Agent.class)
        .inNamespace("mandala-project-" + project)
        .withName(name)
        .get();
  }
}
