package network.mandala.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.application.MoveStop;
import network.mandala.agent.spec.GeneratedSecret;
import network.mandala.bridge.testing.LocalPods;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.Tarball;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.Manifest;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Reference;
import network.mandala.tenant.api.BearerToken;
import network.mandala.tenant.api.Effect;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.client.SignedClient;
import network.mandala.tenant.client.TenantClient;
import network.mandala.tenant.client.TokenConnection;
import network.mandala.tenant.service.archive.ApplicationArchive;
import network.mandala.tenant.service.archive.ApplicationExport;
import network.mandala.tenant.service.archive.ApplicationImport;
import network.mandala.tenant.service.archive.ApplicationMove;
import network.mandala.tenant.service.archive.ArchiveWriter;
import network.mandala.tenant.service.archive.DataPods;
import network.mandala.tenant.service.archive.MoveWaits;
import network.mandala.tenant.service.archive.PodData;
import network.mandala.tenant.service.archive.Promotion;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.tenant.service.progress.Waiting;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An application leaves one project and registry for another, with only a key. No operator runs.
 */
class MovingIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();
  @RegisterExtension static final LocalRegistry ORIGIN = LocalRegistry.withPassword();
  @RegisterExtension static final LocalRegistry DESTINATION = LocalRegistry.open();

  private static final String PASSPHRASE = "correct horse battery";
  private static final String LISTING =
      "find . -mindepth 1 -printf '%p %y %m %U:%G %n %l\\n' | sort; find . -type f -exec sha256sum {} + | sort";

  @TempDir private static Path folder;
  private static RunningBridge bridge;
  private static BridgeClient client;
  private static Place origin;
  private static Path file;
  private static ApplicationArchive archive;
  private static Digest image;

  @BeforeAll
  static void export() throws IOException {
    bridge = RunningBridge.start(API, MYSQL);
    client =
        new BridgeClient(
            BridgeUrl.parse(bridge.url()),
            new SignedClient(
                BridgeUrl.parse(bridge.url()), WalletKey.parse("91".repeat(32)), null));
    origin = new Place(ORIGIN);
    image = createShop(origin, 5 << 20);
    file = folder.resolve("shop.tar.age");
    try (var out = Files.newOutputStream(file)) {
      new ApplicationExport(origin.api, origin.pods, _ -> {})
          .write("shop", new ArchiveWriter(out, PASSPHRASE));
    }
    archive = ApplicationArchive.open(file, PASSPHRASE);
  }

  @AfterAll
  static void stop() throws IOException {
    archive.close();
    client.close();
    bridge.close();
  }

  @Test
  void itArrivesWholeUnderAnotherNameWhileItsOriginIsGone() throws Exception {
    var there = new Place(DESTINATION);
    ORIGIN.stop();
    try {
      there.load(archive, "store");
    } finally {
      ORIGIN.start();
    }

    var main = there.api.agents().get("store");
    var spec = main.getSpec();
    assertThat(shell(there.pods.volumes().resolve("store"), LISTING))
        .isEqualTo(shell(origin.pods.volumes().resolve("shop"), LISTING))
        .contains("./link l", "./twin f");
    assertThat(there.loaded).containsExactly("store redis export rows");
    assertThat(there.pods.value(new GeneratedSecret("store", "SEAL").key())).isEqualTo("sealed");
    assertThat(there.pods.value(spec.secretEnv().get("GIVEN"))).isEqualTo("two\nlines");
    assertThat(there.pods.value(spec.secretEnv().get("TOKEN")))
        .isEqualTo("TOKEN for [api.example.com]");
    assertThat(spec.source().artifact())
        .startsWith(DESTINATION.host() + "/" + there.api.name() + "/store/source@");
    assertThat(spec.env()).containsEntry("HOME_URL", "${{store.MANDALA_ORIGIN}}/home");
    assertThat(spec.suspend()).isFalse();
    assertThat(ImportRecord.isLoading(main)).isFalse();
    assertThat(ImportRecord.of(main).orElseThrow().isAbout(spec.source())).isTrue();

    var worker = there.api.agents().get("store-worker");
    assertThat(Applications.mainOf(worker)).contains("store");
    assertThat(worker.getSpec().suspend()).isTrue();
    assertThat(worker.getSpec().dependsOn()).containsExactly("store");
    assertThat(worker.getSpec().env()).containsEntry("SEAL", "${{store.SEAL}}");
    assertThat(worker.getSpec().hostAliases())
        .isEqualTo(Map.of("shop", "store", "cache", "store-redis"));
    try (var registry = DESTINATION.client()) {
      assertThat(registry.manifest(Reference.parse(worker.getSpec().source().image())).digest())
          .isEqualTo(image);
    }
  }

  @Test
  void aLaterPushReplacesWhatPushesGaveAndKeepsWhatAPersonAdded() throws IOException {
    var there = new Place(DESTINATION);
    there.load(archive, "shop");

    FieldManager.BRIDGE.apply(
        API.client(), Agent.class, there.namespace, "shop", fields("source: {image: 'a:1'}"));

    var spec = there.api.agents().get("shop").getSpec();
    assertThat(spec.releaseCommand()).isNull();
    assertThat(spec.domains()).containsExactly("shop.example.com");
  }

  @Test
  void anImportThatBreaksOffStartsNothingAndARepeatedOneOverwritesNothingThatRuns()
      throws IOException {
    var there = new Place(DESTINATION);
    var volume = there.pods.volumes().resolve("shop");
    there.breaksOff = true;
    assertThatThrownBy(() -> there.load(archive, "shop")).isInstanceOf(CancellationException.class);
    assertThat(there.api.agents().list()).hasSize(2).allMatch(ImportRecord::isLoading);
    Files.writeString(volume.resolve("half"), "");

    there.breaksOff = false;
    there.load(archive, "shop");
    assertThat(there.api.agents().list()).noneMatch(ImportRecord::isLoading);
    assertThat(volume.resolve("half")).doesNotExist();

    Files.writeString(volume.resolve("written since"), "");
    there.load(archive, "shop");
    assertThat(volume.resolve("written since")).exists();
    assertThat(there.loaded).hasSize(1);
  }

  @Test
  void anAgentAVolumeOrAGeneratedSecretOfThatNameIsNotReplaced() {
    assertThatThrownBy(() -> origin.load(archive, "shop"))
        .hasMessageContaining("agent shop exists");

    var there = new Place(DESTINATION);
    there.create(
        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: kept-data, labels: {%s: kept}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
            .formatted(LabelKeys.AGENT));
    assertThatThrownBy(() -> there.load(archive, "kept")).hasMessageContaining("kept-data");
    assertThat(there.api.agents().list()).isEmpty();

    there.secret(new GeneratedSecret("shop", "SEAL").key().name(), Map.of("SEAL", "another"));
    assertThatThrownBy(() -> there.load(archive, "shop"))
        .hasMessageContaining("generated secret SEAL");
    assertThat(there.api.agents().list()).allMatch(ImportRecord::isLoading);
  }

  @Test
  void aStandbyTakesTheArchivesProgramAndDataAndKeepsItsDomains() throws IOException {
    var there = standby();
    var volume = there.pods.volumes().resolve("shop");
    var before = there.api.agents().get("shop");
    assertThatThrownBy(() -> there.load(archive, "shop")).hasMessageContaining("agent shop exists");

    there.promote(archive, there::forgetReleases);

    var main = there.api.agents().get("shop");
    var spec = main.getSpec();
    assertThat(main.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
    assertThat(spec.domains()).containsExactlyInAnyOrder("own.example.com", "shop.example.com");
    assertThat(spec.sharedDomains()).isEqualTo(before.getSpec().sharedDomains()).isNotEmpty();
    assertThat(spec.suspend()).isFalse();
    assertThat(spec.source().image()).isNull();
    assertThat(ImportRecord.of(main).orElseThrow().isAbout(spec.source())).isTrue();
    // The operator resolves the worker's reference only to a secret that is generated.
    assertThat(spec.secretEnv()).doesNotContainKey("SEAL");
    assertThat(shell(volume, LISTING))
        .isEqualTo(shell(origin.pods.volumes().resolve("shop"), LISTING));
    assertThat(there.api.agents().get("shop-worker").getSpec().suspend()).isTrue();

    Files.writeString(volume.resolve("written since"), "");
    there.api.agents().suspend("shop");
    there.promote(archive, () -> {});
    assertThat(volume.resolve("written since")).exists();
    assertThat(there.api.agents().get("shop").getSpec().suspend()).isFalse();

    FieldManager.BRIDGE.apply(
        API.client(), Agent.class, there.namespace, "shop", fields("source: {image: 'a:1'}"));
    assertThat(there.api.agents().get("shop").getSpec().domains()).contains("own.example.com");
  }

  @Test
  void noDataOfAStandbyIsTouchedBeforeItHasStoppedAndThePromotionCanBeRepeated()
      throws IOException {
    var there = standby();
    var stale = there.pods.volumes().resolve("shop/stale");

    assertThatThrownBy(
            () ->
                there.promote(
                    archive,
                    () -> {
                      throw new CancellationException();
                    }))
        .isInstanceOf(CancellationException.class);
    assertThat(stale).exists();
    assertThat(there.loaded).isEmpty();

    there.promote(archive, there::forgetReleases);
    assertThat(stale).doesNotExist();
    assertThat(there.api.agents().get("shop").getSpec().domains()).contains("own.example.com");
  }

  @ParameterizedTest
  @CsvSource({
    "shop-worker, '', belongs to another application",
    "shop-extra, v0 shop shop-extra, lacks the service shop-extra"
  })
  void aStandbyWithOtherAgentsThanTheArchivesIsLeftAlone(String other, String version, String words)
      throws IOException {
    var there = standby();
    there.running(other, "source: {image: 'b:1'}", "image: 'b:1'", "");
    there.merge(
        other,
        "metadata: {annotations: {%s: '%s'}}"
            .formatted(ResourceAnnotations.APPLICATION_VERSION, version));

    assertThatThrownBy(() -> there.promote(archive, there::forgetReleases))
        .hasMessageContaining(words);
    assertThat(there.api.agents().list()).noneMatch(ImportRecord::isLoading);
  }

  /** It is suspended, and has an older program, other data and the same generated secret. */
  private static Place standby() throws IOException {
    var there = new Place(DESTINATION);
    there.secret(new GeneratedSecret("shop", "SEAL").key().name(), Map.of("SEAL", "sealed"));
    there.running(
        "shop",
        "{source: {image: 'a:1'}, storage: {size: 1Gi}, generatedSecrets: [SEAL], domains: [own.example.com]}",
        "image: 'a:1'",
        "");
    there.merge(
        "shop",
        "spec: {suspend: true, sharedDomains: {own.example.com: 'acme:%s'}}"
            .formatted("a".repeat(43)));
    Files.writeString(
        Files.createDirectories(there.pods.volumes().resolve("shop")).resolve("stale"), "");
    return there;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "secretEnv: {A: {name: mandala-registry-push, key: password}}|may not set spec.secretEnv",
        "envFrom: [{secretRef: {name: mandala-bridge-key}}]|may not set spec.envFrom",
        "databases: {redis: {backup: {s3Secret: other}}}|s3Secret",
        "ports: [0]|spec.ports",
        "future: true|does not know a setting"
      })
  void aSpecThatNamesASecretOrIsInvalidIsRefusedBeforeAnyWrite(String spec, String words) {
    var content =
        new ArchivedAgent(
            "bad",
            Json.PLAIN.valueToTree(fields("{source: {image: a}, %s}".formatted(spec))),
            null,
            null,
            false,
            null,
            null,
            null);

    assertThatThrownBy(() -> origin.api.archives().create("bad", "a".repeat(32), content))
        .hasMessageContaining(words)
        .extracting("code")
        .isEqualTo(ErrorCode.INVALID);
    assertThat(origin.api.agents().list()).hasSize(2);
  }

  @Test
  void onlyAnOwnerExportsAndTheAuditLogShowsIt() {
    var token = origin.api.credentials().createToken(null, TenantRole.ADMIN, 600).token();
    var url = BridgeUrl.parse(bridge.url());

    try (var admin =
        new BridgeClient(url, new TokenConnection(url, BearerToken.parse(token).orElseThrow()))) {
      assertThatThrownBy(
              () ->
                  new ProjectApi(new TenantClient(admin), origin.api.name())
                      .archives()
                      .export("shop"))
          .extracting("code")
          .isEqualTo(ErrorCode.FORBIDDEN);
    }
    assertThat(origin.api.history().changes(null))
        .anySatisfy(change -> assertThat(change.toString()).contains("agent.export", "agent shop"));
  }

  @Test
  void anAgentWhoseNewestPushHasNotRunIsNotExported() {
    var there = new Place(DESTINATION);
    there.running("lone", "source: {image: 'a:1'}", "image: 'a:1'", "");
    assertThat(there.api.archives().export("lone").agents()).hasSize(1);

    FieldManager.BRIDGE.apply(
        API.client(), Agent.class, there.namespace, "lone", fields("source: {image: 'a:2'}"));

    assertThatThrownBy(() -> there.api.archives().export("lone"))
        .hasMessageContaining("has not run yet");
  }

  /** The program age reads a passphrase only from a terminal, which script provides. */
  @Test
  void ageAndTarOpenItAndWhatTheyPackIsImported() throws IOException {
    var work = Files.createDirectory(folder.resolve("repack"));
    shell(
        work,
        """
        echo '%1$s' | script -qec 'age --decrypt --output plain.tar %2$s' /dev/null
        mkdir files volume && tar -xf plain.tar -C files
        cat files/agents/shop/volume.tar.gz.* | tar -xzp -C volume
        sed -i s/migrate/upgrade/ files/application.json
        tar --format=posix -cf again.tar -C files .
        printf '%%s\\n' '%1$s' '%1$s' | script -qec 'age --passphrase --output again.tar.age again.tar' /dev/null
        """
            .formatted(PASSPHRASE, file));
    assertThat(shell(work.resolve("volume"), LISTING))
        .isEqualTo(shell(origin.pods.volumes().resolve("shop"), LISTING));
    assertThat(work.resolve("files/application.json"))
        .content()
        .contains("sealed")
        .doesNotContain("never leaves", ORIGIN.host(), origin.api.name());

    var there = new Place(DESTINATION);
    try (var repacked = ApplicationArchive.open(work.resolve("again.tar.age"), PASSPHRASE)) {
      there.load(repacked, "shop");
    }
    assertThat(there.api.agents().get("shop").getSpec().releaseCommand()).isEqualTo("upgrade");
  }

  /** The file is never written again: each later release must import it. */
  @Test
  void theStoredArchiveOfVersionOneIsImported() throws IOException {
    var there = new Place(DESTINATION);

    try (var stored =
        ApplicationArchive.open(
            Path.of("src/test/resources/compatibility/archive-1.tar.age"), PASSPHRASE)) {
      there.load(stored, "shop");
    }

    assertThat(there.api.agents().list()).hasSize(2);
    assertThat(there.pods.volumes().resolve("shop/private/note")).hasContent("kept");
    assertThat(there.pods.value(new GeneratedSecret("shop", "SEAL").key())).isEqualTo("sealed");
    assertThat(there.loaded).containsExactly("shop redis export rows");
  }

  @Test
  void aLongOutputComesInSeveralCommandsAndItsFailureIsNotLost() throws IOException {
    var out = new ByteArrayOutputStream();
    var data =
        new PodData(
            new LocalPods.Local(
                Map.of("DATABASE_TOOLS", "seq 60000; echo 'the server went away' >&2; exit 3")),
            1);

    assertThatThrownBy(() -> data.readDump(out)).hasMessageContaining("the server went away");
    assertThat(out.toString(UTF_8)).isEqualTo(shell(folder, "seq 60000"));
  }

  @Test
  void aMoveArrivesWithEveryWriteAndNothingStartsItsOriginalAgain() throws IOException {
    var move = new Move();
    move.command().finish();

    move.assertMoved();
    assertThat(move.to.loaded).containsExactly("shop redis export rows");
    assertThat(move.to.pods.value(new GeneratedSecret("shop", "SEAL").key())).isEqualTo("sealed");
    assertThat(
            List.<ThrowingCallable>of(
                () -> move.from.api.agents().resume("shop"),
                () -> move.from.api.agents().resume("shop-worker"),
                () -> move.from.api.pushes().prepare("shop"),
                () -> move.from.api.oneOffs().hold("shop", "0123abcd", null)))
        .allSatisfy(call -> assertThatThrownBy(call).hasMessageContaining("for its move to"));
    assertThatThrownBy(move.command()::undo).hasMessageContaining("newer data");

    move.to.api.agents().delete("shop");
    move.command().undo();
    move.assertUndone();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 5, 6})
  void aMoveThatIsCutOffIsFinishedByTheSameCommand(int changes) throws IOException {
    var move = new Move();
    move.cutOff(changes);

    move.command().finish();

    move.assertMoved();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 5})
  void aMoveThatIsCutOffBeforeItsStartIsUndone(int changes) throws IOException {
    var move = new Move();
    move.cutOff(changes);

    move.command().undo();

    move.assertUndone();
  }

  @Test
  void aDumpThatFailsAfterAWellFormedPartLetsTheOriginRunAgain() throws IOException {
    var move = new Move();
    move.dumps =
        withTools(
            move.from,
            () ->
                new LocalPods.Local(
                    Map.of("DATABASE_TOOLS", "echo half | gzip; echo 'it went away' >&2; exit 3")));

    assertThatThrownBy(move.command()::finish).hasMessageContaining("it went away");

    assertThat(move.from.api.agents().get("shop").getSpec().suspend()).isFalse();
    assertThat(move.to.api.agents().list()).allMatch(ImportRecord::isLoading);
  }

  @ParameterizedTest
  @ValueSource(strings = {"origin", "destination"})
  void aMoveWhoseDatabaseToolsCannotStartStopsNothing(String side) throws IOException {
    var move = new Move();
    Supplier<DataPods.Shell> noRoom =
        () -> {
          throw new IllegalStateException("exceeded quota");
        };
    if (side.equals("origin")) {
      move.dumps = withTools(move.from, noRoom);
    } else {
      move.loads = withTools(move.to, noRoom);
    }

    assertThatThrownBy(move.command()::finish).hasMessageContaining("exceeded quota");

    assertThat(move.lines).doesNotContain("stopping shop");
  }

  @Test
  void aMoveWhoseSpecChangesDuringTheFirstCopyStopsNothing() throws IOException {
    var move = new Move();
    move.beforeFiles = () -> move.from.merge("shop", "spec: {env: {LATE: 'yes'}}");

    assertThatThrownBy(move.command()::finish).hasMessageContaining("changed meanwhile");

    assertThat(move.lines).doesNotContain("stopping shop");
  }

  @Test
  void aMoveIntoItsOwnProjectIsRefused() throws IOException {
    var move = new Move();
    move.to = move.from;

    assertThatThrownBy(move.command()::finish)
        .hasMessageContaining("is in that project already")
        .hasMessageNotContaining("delete");
  }

  @Test
  void aMoveAdmitsNoRestoreOfRemovedDataAndInItsPauseNoDatabaseShell() throws IOException {
    var move = new Move();
    var api = move.from.api;
    ThrowingCallable restore = () -> api.volumes().restore("shop", Set.of());
    Place.status(
        API.client().resources(Agent.class).inNamespace(move.from.namespace).withName("shop"),
        fields("status: {databases: [{name: redis}]}"));
    api.oneOffs().holdVolume("shop", "00000001");
    assertThatThrownBy(restore).hasMessageContaining("is being copied");

    move.cutOff(4);

    assertThatThrownBy(() -> api.oneOffs().hold("shop", "00000002", Engine.REDIS))
        .hasMessageContaining("for its move to");
    api.oneOffs().holdDump("shop", "00000002", Engine.REDIS);
    api.oneOffs().release("shop", "00000001");
    assertThatThrownBy(restore).hasMessageContaining("for its move to");
  }

  @ParameterizedTest
  @ValueSource(strings = {"origin", "destination"})
  void aMoveWhoseSideHasFerretDbStopsNothing(String side) throws IOException {
    var move = new Move();
    move.from.merge("shop", "spec: {databases: {redis: null, mongo: {}}}");
    var programs = Files.createTempDirectory(folder, "programs");
    shell(programs, "touch mongod && chmod +x mongod");
    var mongo = new LocalPods.Local(Map.of("PATH", programs.toString()));
    var ferret = new LocalPods.Local(Map.of("PATH", programs.resolve("none").toString()));
    move.dumps = withTools(move.from, () -> side.equals("origin") ? ferret : mongo);
    move.loads = withTools(move.to, () -> side.equals("origin") ? mongo : ferret);

    assertThatThrownBy(move.command()::finish).hasMessageContaining("FerretDB at the " + side);

    assertThat(move.lines).doesNotContain("stopping shop");
  }

  @Test
  void aMoveThatStartsDuringItsUndoKeepsItsCopy() throws IOException {
    var move = new Move();
    move.cutOff(5);
    var id = MoveRecord.of(move.from.api.agents().get("shop")).orElseThrow().id();
    move.beforeDeletion = () -> move.to.api.archives().start("shop", id, false);

    assertThatThrownBy(move.command()::undo).hasMessageContaining("has started");

    move.command().finish();
    move.assertMoved();
  }

  @Test
  void aMoveWhoseDestinationIsDeletedIsUndoneOnlyByForce() throws IOException {
    var move = new Move();
    move.command().finish();
    var projects = move.to.api.projects();
    move.to.api.api().deleteProject(move.to.api.name());
    await().until(() -> TenantError.ifFound(projects::get).isEmpty());
    // No operator runs here that would remove them with their project.
    API.client().resources(Agent.class).inNamespace(move.to.namespace).delete();
    assertThatThrownBy(move.command()::undo).extracting("code").isEqualTo(ErrorCode.NOT_FOUND);
    assertThat(MoveStop.of(move.from.api.agents().get("shop"))).isPresent();

    move.command().abandon();

    move.assertRunsAtOrigin();
  }

  @Test
  void aForcedUndoKeepsItsRecordUntilTheServicesRun() throws IOException {
    var move = new Move();
    move.cutOff(4);
    move.changesLeft = 1;
    assertThatThrownBy(move.command()::abandon).hasMessageContaining("the client died");
    assertThat(MoveRecord.of(move.from.api.agents().get("shop"))).isPresent();
    assertThat(move.from.api.agents().list()).allMatch(agent -> MoveStop.of(agent).isEmpty());
    move.changesLeft = Integer.MAX_VALUE;

    move.command().abandon();

    move.assertRunsAtOrigin();
  }

  @Test
  void aMoveThatAnotherCommandHasTakenOverStartsNothing() throws IOException {
    var move = new Move();
    move.beforeLoad =
        () -> {
          var record = MoveRecord.of(move.from.api.agents().get("shop")).orElseThrow();
          move.from.api.moves().advance("shop", record, record.in(MoveRecord.Phase.COPYING));
          var other =
              new MoveRecord(
                  record.phase(), record.id(), "0".repeat(32), record.project(), record.url());
          move.from.api.moves().advance("shop", record.in(MoveRecord.Phase.COPYING), other);
        };

    assertThatThrownBy(move.command()::finish)
        .hasMessageContaining("another command has taken over");

    assertThat(move.to.api.agents().list()).allMatch(ImportRecord::isLoading);
  }

  @Test
  void aPodThatStillEndsHoldsTheCommitBack() throws IOException {
    var move = new Move();
    move.from.create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}");
    move.from.create(
        "{apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: a}]}, metadata: {name: slow, finalizers: [example.com/slow], labels: {%s: shop-worker, %s: agent}}}"
            .formatted(LabelKeys.AGENT, LabelKeys.COMPONENT));
    API.client().pods().inNamespace(move.from.namespace).withName("slow").delete();

    assertThatThrownBy(move.command()::finish).hasMessageContaining("pod slow");

    assertThat(move.to.loaded).isEmpty();
  }

  @Test
  void aMoveFindsALackOfQuotaOrAnAgentThatStaysBehindBeforeAnyWrite() throws IOException {
    var move = new Move();
    move.from.running("report", "{source: {image: a}, dependsOn: [shop]}", "image: a", "");
    assertThatThrownBy(move.command()::finish).hasMessageContaining("mandala agent suspend report");

    move.from.api.agents().suspend("report");
    FieldManager.BRIDGE.merge(
        API.client().resources(Project.class).withName(move.to.api.name()),
        fields("spec: {quota: {pods: 2}}"));
    assertThatThrownBy(move.command()::finish).hasMessageContaining("needs 4 pods");

    assertThat(move.to.api.agents().list()).isEmpty();
    assertThat(MoveRecord.of(move.from.api.agents().get("shop"))).isEmpty();
  }

  private static DataPods withTools(Place place, Supplier<DataPods.Shell> tools) {
    return new DataPods() {
      @Override
      public Shell volume(String agent) {
        return place.pods.volume(agent);
      }

      @Override
      public Shell database(String agent, Engine engine) {
        return tools.get();
      }
    };
  }

  /** Returns the digest of its worker's image. */
  private static Digest createShop(Place origin, int layerBytes) throws IOException {
    var source = new Tarball().file("./index.js", "require('http')").gzipped();
    var blob =
        new Blob(
            Blob.Kind.SOURCE, "shop", HexFormat.of().formatHex(Sha256.of(source)), source.length);
    origin.upload(blob, () -> new ByteArrayInputStream(source));
    var artifact = origin.api.pushes().register(blob, Map.of());
    origin.secret("given", Map.of("GIVEN", "two\nlines", "TOKEN", "never leaves"));
    origin.secret(new GeneratedSecret("shop", "SEAL").key().name(), Map.of("SEAL", "sealed"));
    origin.running(
        "shop",
        """
        source: {artifact: '%s'}
        runtime: node
        releaseCommand: migrate
        env: {HOME_URL: 'https://shop.origin.test/home'}
        secretEnv: {GIVEN: {name: given, key: GIVEN}, TOKEN: {name: given, key: TOKEN}}
        generatedSecrets: [SEAL]
        egress: {secrets: [{name: TOKEN, hosts: [api.example.com]}]}
        storage: {size: 1Gi}
        databases: {redis: {}}
        """
            .formatted(artifact),
        "{image: built, releaseCommand: migrate}",
        artifact);
    origin.merge("shop", "spec: {domains: [shop.example.com]}");
    var tagged = ORIGIN.reference("mandala/worker:1");
    var image = pushImage(tagged, layerBytes);
    origin.running(
        "shop-worker",
        """
        source: {image: '%s'}
        ports: []
        suspend: true
        dependsOn: [shop]
        hostAliases: {cache: shop-redis}
        env: {SEAL: '${{shop.SEAL}}', API: 'http://shop.%s.svc:8080'}
        """
            .formatted(tagged, origin.namespace),
        "image: '%s'".formatted(tagged.with(image)),
        "");
    for (var name : List.of("shop", "shop-worker")) {
      origin.merge(
          name,
          "metadata: {annotations: {%s: v1 shop shop-worker}}"
              .formatted(ResourceAnnotations.APPLICATION_VERSION));
    }
    shell(
        Files.createDirectories(origin.pods.volumes().resolve("shop")),
        """
        mkdir -m 700 private && printf kept >private/note && chmod 640 private/note
        ln private/note twin && ln -s /nowhere link && mkfifo pipe
        truncate -s 3M sparse && printf end >>sparse && touch "$(printf 'a \\377 %0120d' 1)"
        [ "$(id -u)" != 0 ] || chown -R 911:912 private
        """);
    return image;
  }

  private static Digest pushImage(Reference target, int layerBytes) {
    var layer = new byte[layerBytes];
    new Random(1).nextBytes(layer);
    var config = "{}".getBytes(UTF_8);
    var manifest = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.IMAGE);
    manifest.set(
        "config", Descriptor.of("application/vnd.oci.image.config.v1+json", config).toJson());
    manifest
        .putArray("layers")
        .add(Descriptor.of("application/vnd.oci.image.layer.v1.tar", layer).toJson());
    var index = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.INDEX);
    index.putArray("manifests").add(Descriptor.of(Manifest.IMAGE, Json.bytes(manifest)).toJson());
    try (var registry = ORIGIN.client()) {
      registry.pushBlob(target.repository(), layer);
      registry.pushBlob(target.repository(), config);
      registry.pushManifest(target.with(""), Manifest.IMAGE, Json.bytes(manifest));
      return registry.pushManifest(target, Manifest.INDEX, Json.bytes(index));
    }
  }

  private static String shell(Path in, String script) throws IOException {
    var out = new ByteArrayOutputStream();
    new LocalPods.Local(Map.of())
        .pipe(
            List.of("sh", "-ec", "cd \"$0\"\n" + script, in.toString()),
            InputStream.nullInputStream(),
            out);
    return out.toString(UTF_8);
  }

  private static Map<String, Object> fields(String yaml) {
    return Serialization.unmarshal("---\n" + yaml, new TypeReference<Map<String, Object>>() {});
  }

  /** A running application between two projects, and the commands that move it. */
  private static final class Move {
    private final Place from = new Place(ORIGIN);
    private Place to = new Place(DESTINATION);
    private final Path log = from.pods.volumes().resolve("shop/log");

    /** The client dies after this many of: record, two creations, stop, commit, and two starts. */
    private int changesLeft = Integer.MAX_VALUE;

    private final List<String> lines = new ArrayList<>();
    private DataPods dumps = from.pods;
    private DataPods loads = to.pods;
    private Runnable beforeFiles = () -> {};
    private Runnable beforeLoad = () -> {};
    private Runnable beforeDeletion = () -> {};

    Move() throws IOException {
      createShop(from, 1);
    }

    private void cutOff(int changes) {
      changesLeft = changes;
      assertThatThrownBy(command()::finish).hasMessageContaining("the client died");
      changesLeft = Integer.MAX_VALUE;
    }

    private void assertMoved() throws IOException {
      assertThat(shell(to.pods.volumes().resolve("shop"), LISTING))
          .isEqualTo(shell(from.pods.volumes().resolve("shop"), LISTING))
          .contains("./log f");
      assertThat(to.api.agents().list())
          .noneMatch(ImportRecord::isLoading)
          .map(agent -> agent.getSpec().suspend())
          .containsExactly(false, true);
      assertThat(from.api.agents().list()).allMatch(agent -> agent.getSpec().suspend());
    }

    private void assertUndone() {
      assertThat(to.api.agents().list()).isEmpty();
      assertRunsAtOrigin();
    }

    private void assertRunsAtOrigin() {
      assertThat(from.api.agents().list())
          .allMatch(agent -> MoveRecord.of(agent).isEmpty() && MoveStop.of(agent).isEmpty())
          .map(agent -> agent.getSpec().suspend())
          .containsExactly(false, true);
    }

    private ApplicationMove command() {
      return new ApplicationMove(
          new ApplicationExport(
              watched(from),
              dumps,
              line -> {
                lines.add(line);
                if (line.endsWith("while it runs")) {
                  beforeFiles.run();
                }
                if (line.startsWith("copying redis")) {
                  beforeLoad.run();
                }
              }),
          new ApplicationImport(watched(to), loads, to, _ -> {}),
          bridge.url(),
          "shop",
          MoveRecord.of(from.api.agents().get("shop")).orElse(null),
          new MoveWaits() {
            @Override
            public void until(Supplier<Progress> progress) {
              report(from, "Ready", "False", "Suspended");
              report(to, "RolledOut", "Unknown", "Releasing");
              if (progress.get() instanceof Progress.Underway(var line)) {
                throw new IllegalStateException(line);
              }
            }

            @Override
            public void prepareLoad(String agent, Engine engine) {}
          },
          _ -> {});
    }

    /** Before each call, the program writes if it may, and the two sides must not both run. */
    private ProjectApi watched(Place place) {
      return new ProjectApi(
          place.api.api(),
          place.api.name(),
          (endpoint, _) -> {
            if (changesLeft == 0) {
              throw new CancellationException("the client died");
            }
            if (endpoint.name().matches("agent.move|agent.import|import.start")) {
              changesLeft--;
            }
            if (endpoint.operation().effect() == Effect.DESTROYS) {
              beforeDeletion.run();
            }
            var agents = API.client().resources(Agent.class);
            if (!agents.inNamespace(from.namespace).withName("shop").get().getSpec().suspend()) {
              assertThat(agents.inNamespace(to.namespace).list().getItems())
                  .allMatch(agent -> to == from || ImportRecord.isLoading(agent));
              try {
                Files.writeString(log, "written\n", CREATE, APPEND);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            }
          });
    }

    /** In the operator's place. */
    private void report(Place place, String type, String status, String reason) {
      var agents = API.client().resources(Agent.class).inNamespace(place.namespace);
      for (var agent : agents.list().getItems()) {
        Place.status(
            agents.withName(agent.getMetadata().getName()),
            fields(
                "status: {observedGeneration: %d, conditions: [{type: %s, status: '%s', reason: %s, message: '', lastTransitionTime: '2026-01-01T00:00:00Z'}]}"
                    .formatted(agent.getMetadata().getGeneration(), type, status, reason)));
      }
    }
  }

  /** A ready project with a registry, and the client's part of an import there. */
  private static final class Place implements ApplicationImport.Steps {
    private final ProjectApi api;
    private final String namespace;
    private final LocalPods pods;
    private final List<String> loaded = new ArrayList<>();
    private boolean breaksOff;

    Place(LocalRegistry registry) {
      var tenant = new TenantClient(client);
      var id = tenant.createProject(UUID.randomUUID().toString(), Map.of()).getMetadata().getName();
      api = new ProjectApi(tenant, id);
      namespace = Namespaces.ofProject(id);
      pods = new LocalPods(API.client(), namespace, folder.resolve(id));
      bridge.give(id, namespace);
      status(
          API.client().resources(Project.class).withName(id),
          fields(
              "status: {conditions: [{type: Ready, status: 'True', reason: Ready, message: '', lastTransitionTime: '2026-01-01T00:00:00Z'}]}"));
      MYSQL
          .ledger()
          .projects()
          .register(
              new LedgerProject(id, id, namespace, id, Network.MAIN, List.of(), Contacts.NONE));
      MYSQL.ledger().journal().credit(id, Satoshis.of(100_000), id, "test", "test");
      secret(
          PushAccess.SECRET,
          Map.of(
              "host",
              registry.host(),
              "insecure",
              "true",
              "username",
              "demo",
              "password",
              "correct horse"));
      secret(
          PushAccess.PULL_SECRET,
          Map.of(
              ".dockerconfigjson",
              "{\"auths\": {\"a\": {\"auth\": \"%s\"}}}"
                  .formatted(
                      Base64.getEncoder().encodeToString("demo:correct horse".getBytes(UTF_8)))));
      await().ignoreExceptions().until(() -> api.pushes().prepare("any") != null);
    }

    void load(ApplicationArchive from, String name) throws IOException {
      new ApplicationImport(api, pods, this, _ -> {}).run(from, name);
    }

    /** The operator runs when the promotion waits for it. */
    void promote(ApplicationArchive from, Runnable operator) throws IOException {
      var waiting =
          new Waiting(_ -> operator.run(), Duration.ofMinutes(1), "", IllegalStateException::new);
      new Promotion(new ApplicationImport(api, pods, this, _ -> {}), waiting).run(from, "shop");
    }

    void forgetReleases() {
      status(
          API.client().resources(Agent.class).inNamespace(namespace).withName("shop"),
          fields("status: {releases: []}"));
    }

    void secret(String name, Map<String, String> values) {
      create(
          Json.text(
              Map.of(
                  "apiVersion",
                  "v1",
                  "kind",
                  "Secret",
                  "metadata",
                  Map.of("name", name),
                  "stringData",
                  values)));
    }

    private static void status(Resource<?> resource, Map<String, Object> patch) {
      resource.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(patch));
    }

    void create(String yaml) {
      API.client().resource("---\n" + yaml).inNamespace(namespace).create();
    }

    void merge(String agent, String patch) {
      FieldManager.BRIDGE.merge(
          API.client().resources(Agent.class).inNamespace(namespace).withName(agent),
          fields(patch));
    }

    /** An agent as the operator leaves it, with one active release of this content. */
    void running(String name, String spec, String content, String artifact) {
      FieldManager.BRIDGE.apply(API.client(), Agent.class, namespace, name, fields(spec));
      create(
          "{apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: %s, metadata: {name: %s-r1, labels: {%s: %2$s}, annotations: {%s: '%s'}}}"
              .formatted(
                  Json.text(fields(content)),
                  name,
                  LabelKeys.AGENT,
                  ObjectAnnotations.SOURCE,
                  artifact));
      var release =
          Map.of("id", "r1", "image", fields(content).get("image"), "state", ReleaseState.ACTIVE);
      status(
          API.client().resources(Agent.class).inNamespace(namespace).withName(name),
          Map.of(
              "status",
              Map.of(
                  "url", "https://%s.origin.test/".formatted(name), "releases", List.of(release))));
    }

    @Override
    public String secret(String name, List<String> hosts) {
      return name + " for " + hosts;
    }

    @Override
    public void upload(Blob blob, Supplier<InputStream> content) {
      api.api().upload(api.name(), blob, content);
    }

    @Override
    public List<String> load(String agent, Engine engine, Supplier<InputStream> dump) {
      if (breaksOff) {
        throw new CancellationException();
      }
      try (var in = new GZIPInputStream(dump.get())) {
        loaded.add(agent + " " + engine.word() + " " + new String(in.readAllBytes(), UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return List.of();
    }
  }
}
