package network.mandala.operator.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.http.Json;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.testing.TestKeys;
import network.mandala.registry.Credentials;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.Transport;
import network.mandala.runtime.http.HttpServer;
import network.mandala.runtime.http.HttpSettings;
import network.mandala.runtime.http.PathRouter;

/** The chart's registry with a volume, as a process, and a token endpoint for it. */
final class ChartRegistry implements AutoCloseable {

  private final Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final RegistryGrants grants;
  private final HttpServer tokens;
  private final List<JsonNode> chart;
  private final RegistryReplica replica;

  ChartRegistry(Path folder, Supplier<Instant> writableUntil, PushRule pushes) throws Exception {
    this(folder, writableUntil, pushes, Clock.systemUTC());
  }

  ChartRegistry(Path folder, Supplier<Instant> writableUntil, PushRule pushes, Clock clock)
      throws Exception {
    this.folder = folder;
    TestKeys.write(folder);
    var key = TokenKey.load(folder.resolve("tls.key"), folder.resolve("tls.crt"));
    grants =
        new RegistryGrants(key, "mandala", "mandala-registry", Optional::of, writableUntil, clock);
    var endpoint = new TokenEndpoint(grants, pushes, new SimpleMeterRegistry());
    tokens =
        HttpServer.start(
            HttpSettings.standard("127.0.0.1", 0),
            new PathRouter(Map.of(TokenEndpoint.PATH, endpoint)));
    chart =
        Helm.objects(
            "--set=domain=a.example,registry.realm=http://127.0.0.1:%d/token"
                .formatted(tokens.port()));
    replica = RegistryReplica.start(chart, folder, volume());
  }

  JsonNode cronJob() {
    return Helm.named(chart, "CronJob", "mandala-registry-gc");
  }

  /** Runs the CronJob's container. */
  void collectGarbage() {
    var arguments =
        cronJob()
            .at("/spec/jobTemplate/spec/template/spec/containers/0/args")
            .valueStream()
            .map(JsonNode::asText)
            .map(it -> it.replace("/etc/mandala-registry/config.yml", replica.config().toString()))
            .toList();
    try (var collector = RunningProgram.start(folder, "registry-3", arguments, volume())) {
      await().atMost(Duration.ofMinutes(2)).until(() -> !collector.isAlive());
      assertThat(collector.describe()).contains("exit code 0");
    }
  }

  boolean isOnDisk(byte[] blob) {
    var hex = Digest.of(blob).value().substring("sha256:".length());
    return Files.exists(
        folder.resolve("data/docker/registry/v2/blobs/sha256/" + hex.substring(0, 2), hex, "data"));
  }

  RegistryGrants grants() {
    return grants;
  }

  RegistryCleaner cleaner() {
    return new RegistryCleaner(http, URI.create("http://" + replica.host()), grants);
  }

  RegistryClient client(String project) {
    var rights = List.of(Access.pullAndPush(project + "/*"));
    var grant = grants.mint(project, project, rights, Duration.ofHours(1));
    return new RegistryClient(replica.host(), new Credentials(project, grant), Transport.PLAIN);
  }

  /** Pushes an image of one layer. An empty tag leaves it untagged. */
  Digest push(String repository, String tag, byte[] layer) {
    try (var client = client(repository.split("/", 2)[0]).failWhilePaused()) {
      client.pushBlob(repository, layer);
      return pushManifest(client, repository, tag, layer);
    }
  }

  Digest pushManifest(RegistryClient client, String repository, String tag, byte[] layer) {
    var config = client.pushBlob(repository, "{}".getBytes(StandardCharsets.UTF_8));
    var manifest = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.IMAGE);
    manifest.set(
        "config", new Descriptor("application/vnd.oci.image.config.v1+json", config, 2).toJson());
    manifest
        .putArray("layers")
        .add(Descriptor.of("application/vnd.oci.image.layer.v1.tar", layer).toJson());
    return client.pushManifest(reference(repository, tag), Manifest.IMAGE, Json.bytes(manifest));
  }

  /** The layer of an image. */
  byte[] pull(String repository, Digest image) {
    try (var client = client(repository.split("/", 2)[0])) {
      var manifest = client.manifest(reference(repository, image.value())).json();
      var layer = new ByteArrayOutputStream();
      var digest = new Digest(manifest.at("/layers/0/digest").asText());
      client.pullBlob(repository, digest, () -> layer, Long.MAX_VALUE, Progress.SILENT);
      return layer.toByteArray();
    }
  }

  Reference reference(String repository, String selector) {
    return new Reference(replica.host(), repository, selector);
  }

  private Map<String, String> volume() {
    return Map.of("REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY", folder.resolve("data").toString());
  }

  @Override
  public void close() {
    replica.close();
    tokens.close();
    http.close();
  }
}
