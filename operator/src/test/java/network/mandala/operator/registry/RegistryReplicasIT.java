package network.mandala.operator.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.bucket.SeaweedFs;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.http.Json;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.testing.TestKeys;
import network.mandala.registry.Credentials;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.Transport;
import network.mandala.registry.layout.ImageLayout;
import network.mandala.runtime.http.HttpServer;
import network.mandala.runtime.http.HttpSettings;
import network.mandala.runtime.http.PathRouter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Two real registries with the chart's configuration, on one real S3 server. */
class RegistryReplicasIT {
  @RegisterExtension static final SeaweedFs S3 = new SeaweedFs();

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String BUILT = Usage.BUILD_TAG_PREFIX + "0123456789abcdef".repeat(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir private static Path folder;
  private static RegistryGrants grants;
  private static HttpServer tokens;
  private static List<JsonNode> chart;
  private static RegistryReplica survivor;

  @BeforeAll
  static void start() throws Exception {
    TestKeys.write(folder);
    var key = TokenKey.load(folder.resolve("tls.key"), folder.resolve("tls.crt"));
    grants =
        new RegistryGrants(key, "mandala", "mandala-registry", Optional::of, Clock.systemUTC());
    var endpoint = new TokenEndpoint(grants, (_, _) -> Optional.empty(), new SimpleMeterRegistry());
    tokens =
        HttpServer.start(
            HttpSettings.standard("127.0.0.1", 0),
            new PathRouter(Map.of(TokenEndpoint.PATH, endpoint)));
    var s3 = URI.create(S3.variables().get("S3_URL"));
    chart =
        Helm.objects(
            "--set=domain=a.example,registry.replicas=2,registry.realm=" + realm(),
            "--set-json",
            """
            registry.storage.driver={"s3": {"region": "us-east-1", "regionendpoint": "http://%s", "forcepathstyle": true, "bucket": "backups"}}"""
                .formatted(s3.getAuthority()));
    survivor = startReplica();
  }

  @AfterAll
  static void stop() {
    survivor.close();
    tokens.close();
  }

  @Test
  void anUploadGoesOnAtAnotherReplicaWhenItsOwnDies() throws Exception {
    // The first piece fills a part of an S3 upload, and the second does not.
    var layer = randomBytes(13 << 20);
    int first = 11 << 20;
    int second = 1 << 20;
    String upload;
    try (var dying = startReplica()) {
      upload = send(dying, "POST", "/v2/demo/large/blobs/uploads/", BodyPublishers.noBody());
      upload = send(dying, "PATCH", upload, BodyPublishers.ofByteArray(layer, 0, first));
    }

    upload = send(survivor, "PATCH", upload, BodyPublishers.ofByteArray(layer, first, second));
    var rest = BodyPublishers.ofByteArray(layer, first + second, layer.length - first - second);
    send(survivor, "PUT", upload + "&digest=" + Digest.of(layer), rest);

    assertThat(Digest.of(stored(layer))).isEqualTo(Digest.of(layer));
  }

  @Test
  void aDrainedReplicaFinishesTheTransferInProgress() throws Exception {
    var layer = randomBytes(1000);
    try (var drained = startReplica()) {
      var upload = send(drained, "POST", "/v2/demo/large/blobs/uploads/", BodyPublishers.noBody());
      // The body is asked for only after 100 Continue, so the registry is reading it by then.
      var late =
          BodyPublishers.ofInputStream(
              () -> {
                drained.terminate();
                await().atMost(PATIENCE).until(() -> !drained.listens());
                return new ByteArrayInputStream(layer);
              });

      send(
          request(drained, "PUT", upload + "&digest=" + Digest.of(layer), late)
              .expectContinue(true));

      await().atMost(PATIENCE).until(() -> !drained.program().isAlive());
    }
    assertThat(stored(layer)).isEqualTo(layer);
  }

  @Test
  void whatOneReplicaSweepsIsGoneAtTheOther() throws Exception {
    Usage usage =
        project ->
            Optional.of(project)
                .filter("swept"::equals)
                .map(_ -> new Usage.Mentions(Stream.of("swept/kept:" + BUILT)));
    try (var other = startReplica();
        var tenant = smallClient(other, "swept");
        var stranger = smallClient(other, "stranger")) {
      assertThat(tenant.push("swept/old", BUILT, "old")).isEqualTo(201);
      assertThat(tenant.push("swept/kept", BUILT, "kept")).isEqualTo(201);
      assertThat(tenant.pull("swept/old", BUILT)).isEqualTo(200);
      assertThat(stranger.pull("swept/old", BUILT)).isEqualTo(401);

      assertThat(sweep(other, usage, Duration.ZERO)).isZero();
      assertThat(sweep(survivor, usage, HOUR.multipliedBy(2))).isOne();

      assertThat(tenant.pull("swept/old", BUILT)).isEqualTo(404);
      assertThat(tenant.pull("swept/kept", BUILT)).isEqualTo(200);
      assertThat(cleaner(survivor).deleteRepositoriesBelow("swept")).isOne();
      assertThat(tenant.pull("swept/kept", BUILT)).isEqualTo(404);
    }
  }

  @Test
  void garbageCollectionFreesTheBucketWhileAReplicaServes() throws Exception {
    try (var tenant = smallClient(survivor, "freed");
        var registry = client("freed")) {
      assertThat(tenant.push("freed/old", "v1", "garbage")).isEqualTo(201);
      assertThat(tenant.push("freed/kept", "v1", "wanted")).isEqualTo(201);
      cleaner(survivor).deleteRepository("freed/old");
      var s3 = S3.variables();
      var environment =
          Map.of(
              "REGISTRY_STORAGE_S3_ACCESSKEY",
              s3.get("S3_ACCESS_KEY_ID"),
              "REGISTRY_STORAGE_S3_SECRETKEY",
              s3.get("S3_SECRET_ACCESS_KEY"),
              "AWS_EC2_METADATA_DISABLED",
              "true");

      var arguments = List.of("garbage-collect", survivor.config().toString());
      try (var collector = RunningProgram.start(folder, "registry-3", arguments, environment)) {
        await().atMost(PATIENCE).until(() -> !collector.isAlive());
        assertThat(collector.describe()).contains("exit code 0");
      }

      assertThat(
              registry.hasBlob("freed/old", Digest.of("garbage".getBytes(StandardCharsets.UTF_8))))
          .isFalse();
      assertThat(
              registry.hasBlob("freed/kept", Digest.of("wanted".getBytes(StandardCharsets.UTF_8))))
          .isTrue();
    }
  }

  /** With the calls that a backup and a restore make. */
  @Test
  void whatADeadReplicaTookIsSavedAndRestored(@TempDir Path backup) throws Exception {
    try (var dying = startReplica();
        var tenant = smallClient(dying, "saved")) {
      assertThat(tenant.push("saved/shop", "v1", "shop")).isEqualTo(201);
    }
    var image = new Reference(survivor.host(), "saved/shop", "v1");
    var layout = ImageLayout.create(backup);
    try (var registry = client("saved")) {
      assertThat(cleaner(survivor).repositories()).contains("saved/shop");
      assertThat(registry.tags("saved/shop")).containsExactly("v1");
      layout.pull(registry, image);
      layout.verify();
      var digest = registry.manifest(image).digest();
      assertThat(cleaner(survivor).deleteRepositoriesBelow("saved")).isOne();

      layout.pushTo(registry, Progress.SILENT).push(layout.images().get(image), image);

      assertThat(registry.manifest(image).digest()).isEqualTo(digest);
    }
  }

  @Test
  void everyTagIsListedAlthoughOneBeginsWithAnother() {
    var tags = List.of("v1", "v1.1", "v10", "w");
    try (var registry = client("tagged")) {
      pushAs(registry, tags.stream().map(tag -> "tagged/shop:" + tag));

      assertThat(registry.tags("tagged/shop")).containsExactlyInAnyOrderElementsOf(tags);
    }
  }

  @Test
  void everyRepositoryIsListedOnceAcrossPages() {
    var names = new ArrayList<>(List.of("paged/shop", "paged/shop/source", "paged/shop2"));
    IntStream.range(0, 100).forEach(number -> names.add("paged/shop-" + number));
    var rights = List.of(Access.pullAndPush("paged/*"), RegistryCleaner.CATALOG);
    var login = new Credentials("paged", grants.mint("paged", "paged", rights, HOUR));
    try (var registry = new RegistryClient(survivor.host(), login, Transport.PLAIN)) {
      pushAs(registry, names.stream().map(name -> name + ":v1"));

      assertThat(registry.repositories()).containsAll(names).doesNotHaveDuplicates();
    }
  }

  /** An index of no images needs no blobs. */
  private static void pushAs(RegistryClient registry, Stream<String> references) {
    var index = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.INDEX);
    index.putArray("manifests");
    references
        .map(reference -> Reference.parse(survivor.host() + "/" + reference))
        .forEach(reference -> registry.pushManifest(reference, Manifest.INDEX, Json.bytes(index)));
  }

  private static RegistryReplica startReplica() throws IOException {
    var s3 = S3.variables();
    return RegistryReplica.start(
        chart,
        folder,
        Map.of(
            "REGISTRY_STORAGE_S3_ACCESSKEY", s3.get("S3_ACCESS_KEY_ID"),
            "REGISTRY_STORAGE_S3_SECRETKEY", s3.get("S3_SECRET_ACCESS_KEY")));
  }

  private static int sweep(RegistryReplica replica, Usage usage, Duration later) throws Exception {
    var clock = Clock.offset(Clock.systemUTC(), later);
    return new RegistrySweep(cleaner(replica), usage, HOUR, Set.of(), () -> true, clock).once();
  }

  private static RegistryCleaner cleaner(RegistryReplica replica) {
    return new RegistryCleaner(HTTP, URI.create("http://" + replica.host()), grants);
  }

  private static byte[] stored(byte[] layer) {
    var out = new ByteArrayOutputStream();
    try (var registry = client("demo")) {
      registry.pullBlob("demo/large", Digest.of(layer), () -> out, layer.length, Progress.SILENT);
    }
    return out.toByteArray();
  }

  private static RegistryClient client(String project) {
    return new RegistryClient(
        survivor.host(), new Credentials(project, grant(project)), Transport.PLAIN);
  }

  private static network.mandala.operator.testing.RegistryClient smallClient(
      RegistryReplica replica, String project) {
    return new network.mandala.operator.testing.RegistryClient(
        replica.host(), project, grant(project));
  }

  private static String grant(String project) {
    return grants.mint(project, project, List.of(Access.pullAndPush(project + "/*")), HOUR);
  }

  private static String send(
      RegistryReplica replica, String method, String path, BodyPublisher body) throws Exception {
    return send(request(replica, method, path, body));
  }

  /** Returns the next location without its host, which in a cluster is the Service's. */
  private static String send(HttpRequest.Builder request) throws Exception {
    var answer = HTTP.send(request.build(), BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isIn(201, 202);
    return answer.headers().firstValue("Location").orElseThrow().replaceFirst("http://[^/]+", "");
  }

  private static HttpRequest.Builder request(
      RegistryReplica replica, String method, String path, BodyPublisher body) throws Exception {
    var login = ("demo:" + grant("demo")).getBytes(StandardCharsets.UTF_8);
    var asked =
        HttpRequest.newBuilder(URI.create(realm() + "?scope=repository:demo/large:pull,push"))
            .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    var token = Json.PLAIN.readTree(HTTP.send(asked.build(), BodyHandlers.ofString()).body());
    return HttpRequest.newBuilder(URI.create("http://" + replica.host() + path))
        .timeout(PATIENCE)
        .header("Authorization", "Bearer " + token.path("token").asText())
        .header("Content-Type", "application/octet-stream")
        .method(method, body);
  }

  private static String realm() {
    return "http://127.0.0.1:" + tokens.port() + TokenEndpoint.PATH;
  }

  private static byte[] randomBytes(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }
}
