package network.mandala.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.admin.backup.ScheduledChart.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.CommandRun;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.kubernetes.StoreRecords;
import network.mandala.kubernetes.tenant.RestoreAnnotations;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Manifest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryMark;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store of a running installation is lost and restored. No operator runs, so the tests write its
 * records and statuses. Namespaces do not end on this API server, so each test has its own names.
 */
class PartialRestoreIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  @RegisterExtension static final ApiServer API = ApiServer.alone();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static EmptyInstallation installation;

  private final Ledger ledger = MYSQL.ledger();
  private final StoreRecords records = new StoreRecords(API.client(), NAMESPACE);

  @TempDir private Path folder;

  @BeforeAll
  static void install(@TempDir Path home) throws Exception {
    installation =
        EmptyInstallation.install(
            API, home.resolve("registry"), "backup.keep=1,backup.schedule=0 3 * * *");
    var mysql = MYSQL.settings();
    var access = Map.of("url", mysql.jdbcUrl(), "user", mysql.user(), "password", mysql.password());
    var secret = API.client().secrets().inNamespace(NAMESPACE).withName("mandala-ledger");
    secret.patch(MERGE, Json.text(Map.of("stringData", access)));
    var pod = VolumePod.desired(NAMESPACE, "data", "image", 1000, null, VolumePod.Access.READ);
    pod.getMetadata().setName("mandala-ledger-0");
    setStatus(
        API.client().resource(pod).create(), "{'conditions':[{'type':'Ready','status':'True'}]}");
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  @BeforeEach
  void beginAnew() {
    API.client().resources(Project.class).delete();
    API.client().resources(Agent.class).inAnyNamespace().delete();
    records.forget(StoreRecords.LEDGER);
    records.forget(StoreRecords.REGISTRY);
    loseLedger();
  }

  @Test
  void aLostLedgerIsNeitherSavedNorDisplacesItsBackup() throws Exception {
    addProject("saved", 1000);
    var old = oldScheduledBackup();
    loseLedger();

    var job = new ScheduledChart(API).runJob(old.getParent(), folder);

    assertThat(job.exitCode()).as(job.output()).isOne();
    assertThat(old.getParent().toFile().listFiles(File::isDirectory)).containsExactly(old.toFile());
    assertThat(mandala("backup create", backup()).failed()).contains("restore --only ledger");
    assertThat(folder.resolve("backup/backup.json")).doesNotExist();
  }

  @Test
  void theLedgerComesBackAndFitsTheProjectsOfToday() {
    addProject("stays", 1000);
    addProject("deleted", 500);
    var key = ledger.apiKeys().create("id-deleted", "key", KeyLimits.NONE, null);
    mandala("backup create --ledger", backup()).ok();
    credit("stays", 200);
    addProject("newer", 70);
    API.client().resources(Project.class).withName("deleted").delete();
    loseLedger();
    var claim =
        API.client().persistentVolumeClaims().inNamespace(NAMESPACE).withName("mandala-ledger");
    var size = claim.require().getSpec();
    claim.delete();
    claim.patch(MERGE, "{\"metadata\":{\"finalizers\":null}}");
    long activator = generation("activator");
    long operator = generation("operator");

    var restore = mandala("backup restore --only ledger", backup());

    restore.ok();
    assertThat(restore.err())
        .contains(
            "ends at entry 2, and had reached entry 4",
            "project stays had 1200 satoshis",
            "and has 1000 (-200)",
            "project newer had 70 satoshis",
            "project deleted (id-deleted) was deleted",
            "revoked or used up after");
    assertThat(ledger.accounts().balance("id-stays").value()).isEqualTo(1000);
    assertThat(ledger.projects().open()).extracting(LedgerProject::name).containsExactly("stays");
    assertThat(ledger.apiKeys().find(key.secret()).filter(it -> it.revokedAt() == null)).isEmpty();
    assertThat(RestoreAnnotations.earliestSuspension(project("newer"))).isAfter(Instant.now());
    assertThat(claim.require().getSpec()).isEqualTo(size);
    assertThat(generation("activator")).isEqualTo(activator);
    assertThat(generation("operator")).isEqualTo(operator + 2);
    mandala("ledger audit").ok();
  }

  @Test
  void aSecondRestoreKeepsWhatTheLedgerGotSinceUnlessItIsToldOtherwise() {
    addProject("twice", 1000);
    mandala("backup create --ledger", backup()).ok();
    loseLedger();
    mandala("backup restore --only ledger", backup()).ok();
    credit("twice", 5);

    assertThat(mandala("backup restore --only ledger --yes", backup()).failed())
        .contains("nothing was restored", "--overwrite-newer");
    assertThat(ledger.accounts().balance("id-twice").value()).isEqualTo(1005);

    mandala("backup restore --only ledger --overwrite-newer", backup()).ok();

    assertThat(ledger.accounts().balance("id-twice").value()).isEqualTo(1000);
  }

  @Test
  void anInterruptedRestoreIsFinishedAndStartsTheServicesAgain() throws Exception {
    addProject("cut", 1000);
    mandala("backup create --ledger", backup()).ok();
    var state = new RestoreState(API.client(), NAMESPACE);
    state.beginLedger(new BackupFolder(Path.of(backup())).readManifest());
    state.stopProcesses();
    loseLedger();
    // Half of a dump looks like another ledger with entries.
    addProject("half", 1);

    assertThat(mandala("backup restore", backup()).failed()).contains("with --only ledger");
    mandala("backup restore --only ledger", backup()).ok();

    assertThat(ledger.accounts().balance("id-cut").value()).isEqualTo(1000);
    assertThat(state.isUnderWay()).isFalse();
    var operator =
        API.client().apps().deployments().inNamespace(NAMESPACE).withName("mandala-operator");
    assertThat(operator.require().getSpec().getReplicas()).isPositive();
  }

  @Test
  void anInterruptedRestoreKeepsALedgerThatTheServicesHaveUsedSince() throws Exception {
    addProject("used", 1000);
    mandala("backup create --ledger", backup()).ok();
    new RestoreState(API.client(), NAMESPACE)
        .beginLedger(new BackupFolder(Path.of(backup())).readManifest());
    credit("used", 5);

    assertThat(mandala("backup restore --only ledger", backup()).failed())
        .contains("nothing was restored", "--overwrite-newer");
    assertThat(ledger.accounts().balance("id-used").value()).isEqualTo(1005);
    mandala("backup restore --only ledger --overwrite-newer", backup()).ok();
  }

  @Test
  void aWholeRestoreTakesAReinstallationWhoseStoresAreLostButNoneWithProjects() {
    addProject("whole", 1000);
    push("whole/shop", "v1", "whole");
    mandala("backup create", backup()).ok();
    records.update(StoreRecords.REGISTRY, _ -> "gone-7");
    dropTables();

    assertThat(mandala("backup restore", backup()).failed()).contains("one part with --only");
    API.client().resources(Project.class).delete();
    mandala("backup restore", backup()).ok();

    assertThat(ledger.accounts().balance("id-whole").value()).isEqualTo(1000);
    assertThat(records.find(StoreRecords.REGISTRY)).isEmpty();
  }

  @Test
  void theRegistryStaysLostAfterAWholeRestoreOfABackupFromAfterItsLoss() {
    push("mandala/late", "v1", "after the loss");
    records.update(StoreRecords.REGISTRY, _ -> "gone-7");
    mandala("backup create", backup()).failed();

    var restore = mandala("backup restore", backup());

    restore.ok();
    assertThat(records.find(StoreRecords.REGISTRY)).contains("gone-7");
    assertThat(restore.err()).contains("--only registry");
  }

  @Test
  void theLedgerOfAnEarlierReleaseComesBack() {
    ledger.database().recreate(23);
    addProject("early", 0);
    mandala("backup create --ledger", backup()).ok();
    loseLedger();

    mandala("backup restore --only ledger", backup()).ok();

    assertThat(ledger.projects().open()).extracting(LedgerProject::name).containsExactly("early");
    mandala("ledger audit").ok();
  }

  @Test
  void anotherInstallationsLedgerIsRefused() throws IOException {
    mandala("backup create --ledger", backup()).ok();
    var other = Base64.getEncoder().encodeToString("11".repeat(32).getBytes(UTF_8));
    Files.writeString(
        Path.of(backup(), BackupFolder.KEYS), Json.text(Map.of("installation", other)));
    rewriteManifest(List.of());
    loseLedger();

    assertThat(mandala("backup restore --only ledger", backup()).failed())
        .contains("another installation");
  }

  @Test
  void anotherInstallationsImagesAreRefused() throws IOException {
    push("mandala/foreign", "v1", "foreign");
    mandala("backup create", backup()).ok();
    var manifest = Path.of(backup(), BackupFolder.MANIFEST);
    Files.writeString(manifest, Files.readString(manifest).replace("agents.example", "b.example"));

    assertThat(mandala("backup restore --only registry", backup()).failed())
        .contains("another installation");
  }

  @Test
  void aFetchLeavesOutALaterLedgerThatHasGoneBackward() throws IOException {
    addProject("fetched", 1000);
    mandala("backup create", backup()).ok();
    var full = new BackupFolder(Path.of(backup()));
    mandala("backup create --ledger", full.laterLedger().toString()).ok();
    assertThat(FetchCommand.deleteLaterIfBehind(full)).isEmpty();
    Files.move(full.laterLedger(), folder.resolve("good"));
    loseLedger();
    records.forget(StoreRecords.LEDGER);
    mandala("backup create --ledger", full.laterLedger().toString()).ok();

    assertThat(FetchCommand.deleteLaterIfBehind(full)).get().asString().contains("--only ledger");
    assertThat(full.laterLedger()).doesNotExist();
  }

  @Test
  void anImageThatAnAgentNamesInVainIsNamedAndLeavesTheBackupComplete() {
    addProject("running", 0);
    var image = new Reference(installation.host(), "running/shop", "sha256:" + "0".repeat(64));
    addAgent("running", "shop", image);

    var created = mandala("backup create", backup());

    created.ok();
    assertThat(created.err()).contains("Warning: the registry lacks 1", image.toString());
  }

  @Test
  void noEarlierBackupIsPrunedWhileTheRegistryIsLost() throws Exception {
    var old = oldScheduledBackup();
    records.update(StoreRecords.REGISTRY, _ -> "gone-7");

    var job = new ScheduledChart(API).runJob(old.getParent(), folder);

    assertThat(job.exitCode()).as(job.output()).isEqualTo(3);
    assertThat(job.output()).contains("restore --only registry");
    assertThat(old).exists();
  }

  @Test
  void theRegistryGetsItsImagesBackAndKeepsWhatIsNewer() throws Exception {
    addProject("images", 0);
    addProject("reused", 0);
    var served = push("images/shop", "v1", "first");
    var foreign = push("reused/shop", "v1", "of the first owner");
    var mark = push(RegistryMark.REPOSITORY, "own-1", "mark");
    records.update(StoreRecords.REGISTRY, _ -> "own-1");
    addAgent("images", "shop", served);
    mandala("backup create", backup()).ok();
    var unsaved = push("images/blog", "v1", "after the backup");
    addAgent("images", "blog", unsaved);
    setStatus(project("reused"), "{'projectId':'second-owner'}");
    for (var image : List.of(served, foreign, mark, unsaved)) {
      delete(image);
    }
    var newer = push("images/shop", "v1", "after the loss");
    var late = folder.resolve("late").toString();
    mandala("backup create", late).failed();

    assertThat(mandala("backup restore --only registry", late).failed()).contains("an earlier");
    mandala("backup restore --only registry", backup()).ok();
    var again = mandala("backup restore --only registry", backup());

    again.ok();
    var registry = installation.client();
    assertThat(registry.manifest(served).digest().value()).isEqualTo(served.selector());
    assertThat(registry.manifest(newer.with("v1")).digest().value()).isEqualTo(newer.selector());
    assertThat(registry.tags("images/shop")).hasSize(2);
    assertThat(registry.tags("reused/shop")).isEmpty();
    assertThat(records.find(StoreRecords.REGISTRY)).isEmpty();
    assertThat(again.err()).contains("images/blog runs " + unsaved).doesNotContain("shop runs");
  }

  @Test
  void aVolumeIsReplacedOnlyForItsOwnSuspendedAgentAndWhenConfirmed() throws IOException {
    addProject("files", 0);
    addAgent("files", "shop", push("files/shop", "v1", "files"));
    mandala("backup create --ledger", backup()).ok();
    rewriteManifest(
        List.of(
            Map.of(
                "namespace",
                "mandala-project-files",
                "claim",
                "shop-data",
                "copied",
                true,
                "problem",
                "was last copied well at 2026-01-01T03:00:00Z, and got a copy that is only partly good: app.db")));
    var restore = "backup restore --only volume --volume mandala-project-files/shop-data";

    assertThat(mandala(restore + "2", backup()).failed()).contains("has no volume");
    assertThat(mandala(restore, backup()).failed()).contains("no agent has the claim");
    create(
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: shop-data, namespace: mandala-project-files, labels: {mandala.network/agent: shop}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """);
    assertThat(mandala(restore, backup()).failed()).contains("agent suspend shop -p files");
    var agent = API.client().resources(Agent.class).inNamespace("mandala-project-files");
    agent.withName("shop").patch(MERGE, "{\"spec\":{\"suspend\":true}}");
    assertThat(mandala(restore, backup()).failed())
        .contains("--yes", "its copy of 20", "partly good: app.db")
        .contains("last-good-volumes/mandala-project-files/shop-data.tar.gz");
    writeCopyWithoutItsEnd("volumes/mandala-project-files/shop-data.tar.gz");
    assertThat(mandala(restore + " --yes", backup()).failed())
        .contains("nothing was restored", "cannot be read to its end");
    setStatus(project("files"), "{'projectId':'second-owner'}");
    assertThat(mandala(restore + " --yes", backup()).failed()).contains("was deleted after");
  }

  private void writeCopyWithoutItsEnd(String path) throws IOException {
    var saved = new BackupFolder(Path.of(backup()));
    Files.createDirectories(saved.file(path).getParent());
    try (var out = saved.writeCompressed(path)) {
      out.write(new byte[1000]);
    }
    try (var file = FileChannel.open(saved.file(path), StandardOpenOption.WRITE)) {
      file.truncate(file.size() - 1);
    }
  }

  private void loseLedger() {
    ledger.database().recreate(ledger.database().newestSchemaVersion());
  }

  /** As on a new volume, which the services leave alone while the record is of another ledger. */
  private void dropTables() {
    var sql = "select table_name from information_schema.tables where table_schema = database()";
    ledger
        .database()
        .jdbi()
        .useHandle(
            handle -> {
              var tables = handle.select(sql).mapTo(String.class).list();
              handle.execute("drop table `%s`".formatted(String.join("`, `", tables)));
            });
  }

  private void addProject(String name, long satoshis) {
    var namespace = "mandala-project-" + name;
    create("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(namespace));
    var project =
        create(
            "apiVersion: mandala.network/v1alpha1\nkind: Project\nmetadata: {name: %s}"
                .formatted(name));
    setStatus(project, "{'projectId':'id-%s'}".formatted(name));
    ledger
        .projects()
        .register(
            new LedgerProject(
                "id-" + name, name, namespace, name, Network.MAIN, List.of(), Contacts.NONE));
    if (satoshis > 0) {
      credit(name, satoshis);
    }
  }

  private void credit(String name, long satoshis) {
    var id = "id-" + name;
    ledger.journal().credit(id, Satoshis.of(satoshis), id + satoshis, "paid", "test");
    setStatus(
        project(name),
        "{'balance':{'satoshis':%d,'asOf':'2026-01-01T00:00:00Z'}}"
            .formatted(ledger.accounts().balance(id).value()));
    records.update(StoreRecords.LEDGER, _ -> ledger.database().mark().text());
  }

  private static void addAgent(String project, String name, Reference image) {
    var agent =
        create(
            """
            apiVersion: mandala.network/v1alpha1
            kind: Agent
            metadata: {name: %s, namespace: mandala-project-%s}
            spec: {source: {image: example.com/shop}}
            """
                .formatted(name, project));
    setStatus(agent, "{'release':'r1','releases':[{'id':'r1','image':'%s'}]}".formatted(image));
  }

  private static Reference push(String repository, String tag, String content) {
    var target = new Reference(installation.host(), repository, tag);
    var client = installation.client();
    client.pushBlob(repository, content.getBytes(UTF_8));
    var blob = Descriptor.of("application/octet-stream", content.getBytes(UTF_8)).toJson();
    var manifest = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.IMAGE);
    manifest.set("config", blob);
    manifest.putArray("layers").add(blob);
    return target.with(client.pushManifest(target, Manifest.IMAGE, Json.bytes(manifest)));
  }

  private static void delete(Reference image) throws IOException, InterruptedException {
    var url =
        "http://%s/v2/%s/manifests/%s"
            .formatted(image.host(), image.repository(), image.selector());
    try (var http = HttpClient.newHttpClient()) {
      http.send(
          HttpRequest.newBuilder(URI.create(url)).DELETE().build(), BodyHandlers.discarding());
    }
  }

  /** Without a manifest, it is the first that a rotation deletes. */
  private Path oldScheduledBackup() throws IOException {
    var uid = API.client().namespaces().withName(NAMESPACE).require().getMetadata().getUid();
    return Files.createDirectories(
        folder.resolve("volume").resolve(BackupStore.name(Instant.EPOCH, uid)));
  }

  private void rewriteManifest(List<Map<String, Object>> volumes) throws IOException {
    var saved = new BackupFolder(Path.of(backup()));
    var file = saved.file(BackupFolder.MANIFEST);
    var manifest = (ObjectNode) Json.PLAIN.readTree(file.toFile());
    Files.delete(file);
    manifest.putPOJO("volumes", volumes).putPOJO("checksums", saved.checksums());
    Files.write(file, Json.bytes(manifest));
  }

  private String backup() {
    return folder.resolve("backup").toString();
  }

  private static long generation(String component) {
    var deployments = API.client().apps().deployments().inNamespace(NAMESPACE);
    return deployments.withName("mandala-" + component).require().getMetadata().getGeneration();
  }

  private static Project project(String name) {
    return API.client().resources(Project.class).withName(name).require();
  }

  private static HasMetadata create(String yaml) {
    return API.client().resource(yaml).create();
  }

  private static void setStatus(HasMetadata object, String status) {
    API.client()
        .resource(object)
        .subresource("status")
        .patch(MERGE, "{\"status\":%s}".formatted(status.replace('\'', '"')));
  }

  private static CommandRun mandala(String words, String... path) {
    return CommandRun.of("", words + " --kubeconfig=" + API.kubeconfig(), path);
  }
}
