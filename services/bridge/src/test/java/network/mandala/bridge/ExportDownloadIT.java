package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.bridge.testing.LocalOneOffs;
import network.mandala.bridge.testing.RawClient;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bucket.ExportCopies;
import network.mandala.bucket.SeaweedFs;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DatabaseState;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.crds.testing.ApiServer;
import network.mandala.fixtures.Clocks;
import network.mandala.fixtures.Ports;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.registry.PushAccess;
import network.mandala.tenant.service.archive.ApplicationArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An owner asks one replica for an export, and downloads it from either. No operator runs. */
@Timeout(180)
class ExportDownloadIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();
  @RegisterExtension static final SeaweedFs S3 = new SeaweedFs();

  private static final String PASSPHRASE = "correct horse battery";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final AtomicLong SKIPPED_MINUTES = new AtomicLong();

  /** More than one part of an archive, and than a connection buffers. */
  private static final int LARGE_BYTES = 20 << 20;

  @TempDir private static Path folder;
  private static LocalOneOffs pods;
  private static RunningBridge bridge;
  private static RunningBridge other;
  private static HttpClient http;

  @BeforeAll
  static void start() {
    var clock = Clocks.of(() -> Instant.now().plus(Duration.ofMinutes(SKIPPED_MINUTES.get())));
    // The other replica calls it at the address of this machine's name.
    var address =
        new HashMap<>(Map.of("HTTP_HOST", "0.0.0.0", "HTTP_PORT", String.valueOf(Ports.free())));
    var buckets = Map.of("EXPORTS_ALLOW_ADDRESSES", "[127.0.0.1/32]");
    address.putAll(buckets);
    pods = new LocalOneOffs(API, folder);
    bridge = RunningBridge.start(API, MYSQL, address, clock, pods.newClient());
    other = RunningBridge.start(API, MYSQL, buckets, clock, pods.newClient());
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  @AfterAll
  static void stop() {
    http.shutdownNow();
    other.close();
    bridge.close();
    pods.close();
  }

  @Test
  void theFileComesOnceThroughAnyReplicaAndTheAuditLogShowsIt() throws Exception {
    var shop = new Shop("e0a1", LARGE_BYTES);
    var export = shop.export();

    var reply = export.open(other);
    var file = folder.resolve("shop.tar.age");
    Files.copy(reply.body(), file);

    assertThat(reply.headers().firstValue("content-disposition"))
        .contains("attachment; filename=\"shop.tar.age\"");
    try (var archive = ApplicationArchive.open(file, PASSPHRASE)) {
      archive.verify();
      assertThat(archive.application().agents().getFirst().secrets().given())
          .isEqualTo(Map.of("GIVEN", "travels"));
    }
    var status = export.awaitState("sent");
    assertThat(status.path("sizeBytes").asLong())
        .isEqualTo(Files.size(file))
        .isGreaterThan(LARGE_BYTES);
    assertThat(status.path("hiddenSecrets")).map(JsonNode::asText).containsExactly("TOKEN");
    var again = export.open(other);
    assertThat(again.statusCode()).isEqualTo(409);
    assertThat(again.headers().firstValue("content-type")).contains("application/problem+json");
    assertThat(OneOff.of(shop.agent())).isEmpty();
    assertThat(shop.post(shop.owner, "operations/project.changes", Map.of()).body().toString())
        .contains("agent.export", "agent shop")
        .doesNotContain(PASSPHRASE);
  }

  @Test
  void anOwnersSchedulePutsTheSameArchiveIntoABucket() throws IOException {
    var shop = new Shop("e0c1", LARGE_BYTES);
    var admin = bridge.person("c2");
    shop.setRoles(Role.OWNER, admin, Role.ADMIN);
    await()
        .atMost(PATIENCE)
        .until(() -> shop.post(admin, "operations/agent.list", Map.of()).status() == 200);
    var settings = S3.variables();
    var request =
        Map.of(
            "agent",
            "shop",
            "bucket",
            settings,
            "passphrase",
            PASSPHRASE,
            "everyHours",
            720,
            "keep",
            1);

    assertThat(shop.post(admin, "operations/export.schedule", request).status()).isEqualTo(403);
    assertThat(shop.post(shop.owner, "operations/export.schedule", request).status())
        .isEqualTo(200);

    var ended =
        await()
            .atMost(PATIENCE.multipliedBy(2))
            .until(
                () -> ExportSchedule.of(shop.agent()).orElseThrow(),
                it -> it.newest().isPresent() || it.failure() != null);
    assertThat(ended.failure()).isNull();
    var file = folder.resolve("scheduled.tar.age");
    try (var bucket = SeaweedFs.open(settings);
        var out = Files.newOutputStream(file)) {
      var copies = new ExportCopies(bucket, "shop");
      copies.download(copies.newest(""), out);
    }
    try (var archive = ApplicationArchive.open(file, PASSPHRASE)) {
      archive.verify();
      assertThat(archive.application().agents().getFirst().secrets().given())
          .isEqualTo(Map.of("GIVEN", "travels"));
    }
    assertThat(shop.post(shop.owner, "operations/project.changes", Map.of()).body().toString())
        .contains("export.schedule", "export-schedule", "agent.export")
        .doesNotContain(PASSPHRASE);
  }

  @Test
  void anAdminAShortPassphraseAndAnUnknownAgentAreRefusedBeforeAnyDownload() {
    var shop = new Shop("e0a2", 0);
    var admin = bridge.person("a3");
    shop.setRoles(Role.OWNER, admin, Role.ADMIN);

    await()
        .atMost(PATIENCE)
        .until(() -> shop.post(admin, "operations/agent.list", Map.of()).status() == 200);
    assertThat(shop.ask(admin, "shop", PASSPHRASE).status()).isEqualTo(403);
    assertThat(shop.ask(shop.owner, "shop", "too short").status()).isEqualTo(400);
    assertThat(shop.ask(shop.owner, "none", PASSPHRASE).status()).isEqualTo(404);
  }

  @Test
  void aFailureHalfwayCutsTheConnectionAndTheStatusSaysWhy() throws Exception {
    var shop = new Shop("e0a4", LARGE_BYTES);
    var export = shop.export();
    var file = folder.resolve("cut.tar.age");

    try (var body = export.openAndStall(other)) {
      shop.patch("{\"spec\": {\"env\": {\"NEW\": \"value\"}}}");
      assertThatThrownBy(() -> Files.copy(body, file)).isInstanceOf(IOException.class);
    }

    assertThat(export.awaitState("failed").path("message").asText()).contains("changed meanwhile");
    assertThatThrownBy(() -> ApplicationArchive.open(file, PASSPHRASE))
        .hasMessageContaining("cut off");
  }

  @Test
  void aReaderThatStallsHoldsOnlyItsOwnProjectsTurnAndLosesIt() throws Exception {
    var shop = new Shop("e0a5", LARGE_BYTES);
    var export = shop.export();
    var neverOpened = shop.export();

    try (var _ = export.openAndStall(bridge)) {
      assertThat(shop.ask(shop.owner, "shop", PASSPHRASE).status()).isEqualTo(429);
      new Shop("e0a6", 0).export().open(bridge).body().transferTo(OutputStream.nullOutputStream());
      SKIPPED_MINUTES.addAndGet(16);

      assertThat(export.awaitState("failed").path("message").asText()).contains("15 minutes");
    }
    assertThat(OneOff.of(shop.agent())).isEmpty();
    assertThat(neverOpened.open(bridge).statusCode()).isEqualTo(409);
    assertThat(shop.ask(bridge.stranger("e0a5"), "shop", PASSPHRASE).status()).isEqualTo(201);
  }

  @Test
  void itsUrlsExpireAtEveryReplica() throws Exception {
    var export = new Shop("e0a9", 0).export();
    export.awaitState("waiting");

    SKIPPED_MINUTES.addAndGet(301);
    try {
      assertThat(export.open(other).statusCode()).isEqualTo(404);
      assertThat(export.status().path("status").asInt()).isEqualTo(404);
    } finally {
      SKIPPED_MINUTES.addAndGet(-301);
    }
  }

  @Test
  void itEndsWithItsOwnersRole() throws Exception {
    var shop = new Shop("e0a7", LARGE_BYTES);
    var export = shop.export();

    try (var _ = export.openAndStall(bridge)) {
      shop.setRoles(Role.ADMIN, bridge.person("a8"), Role.OWNER);

      assertThat(export.awaitState("failed").path("message").asText()).contains("access");
    }
  }

  private record Export(RawClient client, JsonNode urls) {
    HttpResponse<InputStream> open(RunningBridge at) throws IOException, InterruptedException {
      var url = URI.create(at.url() + urls.path("fileUrl").asText());
      return http.send(
          HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    /** Returns once the volume's first part is on its way, which nobody reads. */
    InputStream openAndStall(RunningBridge at) throws IOException, InterruptedException {
      var body = open(at).body();
      await().atMost(PATIENCE).until(() -> status().path("sizeBytes").asLong() > 100_000);
      return body;
    }

    JsonNode awaitState(String state) {
      return await()
          .atMost(PATIENCE)
          .until(this::status, status -> status.path("state").asText().equals(state));
    }

    private JsonNode status() {
      return client.plain("GET", urls.path("statusUrl").asText(), "").body();
    }
  }

  /** A project with one agent that runs, as the operator leaves it. */
  private static final class Shop {
    private final RunningBridge.Person owner;
    private final String id;
    private final String namespace;

    Shop(String keyDigits, int volumeBytes) {
      owner = bridge.person(keyDigits);
      id = owner.createProject();
      namespace = Namespaces.ofProject(id);
      bridge.give(id, namespace);
      secret(PushAccess.SECRET, "host: registry.test, username: a, password: b");
      secret(
          PushAccess.PULL_SECRET,
          ".dockerconfigjson: '{\"auths\": {\"a\": {\"auth\": \"YTpi\"}}}'");
      secret("given", "GIVEN: travels, TOKEN: stays");
      create(
          """
          apiVersion: mandala.network/v1alpha1
          kind: Agent
          metadata: {name: shop}
          spec:
            source: {image: 'a:1'}
            secretEnv: {GIVEN: {name: given, key: GIVEN}, TOKEN: {name: given, key: TOKEN}}
            egress: {secrets: [{name: TOKEN, hosts: [api.example.com]}]}
            storage: {size: 1Gi}
            databases: {redis: {}}
          """);
      create(
          "{apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {image: 'a:1'}, metadata: {name: shop-r1, labels: {%s: shop}}}"
              .formatted(LabelKeys.AGENT));
      var status =
          Map.of(
              "releases",
              List.of(Map.of("id", "r1", "image", "a:1", "state", ReleaseState.ACTIVE)),
              "databases",
              List.of(Map.of("name", "redis", "state", DatabaseState.READY)));
      API.client()
          .resource(agent())
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("status", status)));
      fillVolume(volumeBytes);
      await()
          .atMost(PATIENCE)
          .until(() -> post(owner, "operations/agent.list", Map.of()).status() == 200);
    }

    private void fillVolume(int size) {
      var bytes = new byte[size];
      new Random(1).nextBytes(bytes);
      try {
        var volume = Files.createDirectories(folder.resolve(namespace).resolve("shop"));
        Files.write(volume.resolve("data"), bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    Export export() {
      var answer = ask(owner, "shop", PASSPHRASE);
      assertThat(answer.status()).as(answer.toString()).isEqualTo(201);
      return new Export(other.stranger("e0bb").client(), answer.body());
    }

    RawClient.Answer ask(RunningBridge.Person who, String agent, String passphrase) {
      return post(who, "agents/" + agent + "/exports", Map.of("passphrase", passphrase));
    }

    RawClient.Answer post(RunningBridge.Person who, String path, Object body) {
      return who.client()
          .send(who.client().post("/v2/projects/" + id + "/" + path, Json.text(body)));
    }

    Agent agent() {
      return API.client().resources(Agent.class).inNamespace(namespace).withName("shop").require();
    }

    void patch(String json) {
      API.client().resource(agent()).patch(PatchContext.of(PatchType.JSON_MERGE), json);
    }

    void setRoles(Role ofFirst, RunningBridge.Person second, Role ofSecond) {
      var members =
          List.of(
              Map.of("identityKey", owner.key(), "role", ofFirst),
              Map.of("identityKey", second.key(), "role", ofSecond));
      API.client()
          .resources(Project.class)
          .withName(id)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              Json.text(Map.of("spec", Map.of("admins", members))));
    }

    private void secret(String name, String values) {
      create(
          "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {%s}}"
              .formatted(name, values));
    }

    private void create(String yaml) {
      API.client().resource("---\n" + yaml).inNamespace(namespace).create();
    }
  }
}
