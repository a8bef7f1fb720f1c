package network.mandala.operator.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.operator.registry.Access;
import network.mandala.operator.registry.RegistryGrants;
import network.mandala.operator.registry.TokenKey;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import network.mandala.registry.Credentials;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.Transport;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.Limits;
import network.mandala.registry.template.ImageTemplate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The operator with a real registry. The test plays the pod of an agent's first build. */
class PodlessBuildsIT {
  @RegisterExtension static final ApiServer api = ApiServer.sharedWithControllers();

  private static final String PROJECT = "podless";
  private static final String PLAN = "1".repeat(64);

  @TempDir private static Path folder;
  private static TestRegistry registry;
  private static TestOperator operator;
  private static Tenant tenant;
  private static RegistryClient client;
  private static Reference base;

  @BeforeAll
  static void start() throws IOException {
    TestKeys.write(folder);
    registry = TestRegistry.start(folder, TestRegistry.lastingPort());
    var settings =
        registry.operatorSettings(
            Map.of("MANDALA_CONFIG_IMAGES_NODE", registry.host() + "/mandala/node:1"));
    operator = TestOperator.start(api, folder, settings, Writes.unlimited());
    tenant = Tenant.withProject(api.client(), PROJECT);
    var uid = api.client().resources(Project.class).withName(PROJECT).get().getMetadata().getUid();
    var grants =
        new RegistryGrants(
            TokenKey.load(folder.resolve("tls.key"), folder.resolve("tls.crt")),
            "mandala",
            "mandala-registry",
            _ -> Optional.of(uid),
            Clock.systemUTC());
    client =
        new RegistryClient(
            registry.host(),
            new Credentials(
                PROJECT,
                grants.mint(
                    PROJECT,
                    uid,
                    List.of(Access.pullAndPush(PROJECT + "/*")),
                    Duration.ofHours(1))),
            Transport.PLAIN);
    try (var provider =
        new RegistryClient(
            registry.host(),
            new Credentials(
                "mandala",
                grants.mint(
                    "mandala", "", List.of(Access.pullAndPush("mandala/*")), Duration.ofHours(1))),
            Transport.PLAIN)) {
      base = pushImage(provider, "mandala/node:1");
    }
  }

  @AfterAll
  static void stop() {
    client.close();
    tenant.leave();
    operator.close();
    registry.close();
  }

  @Test
  void aChangedSourceWithTheSamePlanRunsWithoutAJob() throws IOException {
    var first = runFirstBuild("quick");

    change("quick", PLAN);
    tenant.serveUntilReady("quick");

    var status = tenant.get("quick").getStatus();
    assertThat(status.build().job()).isNull();
    assertThat(status.image()).isEqualTo(status.build().image()).isNotEqualTo(first.toString());
    var manifest = client.manifest(Reference.parse(status.image())).json();
    assertThat(manifest.at("/layers/0"))
        .isNotEqualTo(client.manifest(first).json().at("/layers/0"));
    assertThat(tenant.children("quick")).noneMatch(child -> child.startsWith("Job/"));
    var log = api.client().configMaps().inNamespace(tenant.namespace()).withName("quick-build-log");
    assertThat(log.get().getData().get("log")).contains("no pod is needed", status.image());
  }

  @Test
  void anotherPlanGetsAJob() throws IOException {
    runFirstBuild("planned");

    change("planned", "2".repeat(64));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> tenant.get("planned").getStatus().build().image() == null);
    assertThat(tenant.get("planned").getStatus().build().job()).isNotNull();
  }

  private static Reference runFirstBuild(String agent) throws IOException {
    var source = pushSource(agent, "first");
    tenant.apply(agent, spec(source));
    tenant.awaitReason(agent, AgentReason.BUILDING);
    var jobs = api.client().batch().v1().jobs().inNamespace(tenant.namespace());
    var pod =
        jobs.withLabel(LabelKeys.AGENT, agent).list().getItems().getFirst().getSpec().getTemplate();
    var tag =
        pod.getSpec().getInitContainers().stream()
            .flatMap(step -> step.getEnv().stream())
            .filter(variable -> variable.getName().equals("MANDALA_TEMPLATE"))
            .map(EnvVar::getValue)
            .findFirst()
            .orElseThrow();
    var image = pushImage(client, PROJECT + "/" + agent + ":first");
    new ImageTemplate(
            new Digest(image.selector()),
            source.toString(),
            PLAN,
            ImageTemplate.packageFiles(_ -> Optional.empty()),
            base.selector(),
            "",
            "[]",
            "{}")
        .store(client, Reference.parse(tag));
    tenant.kubelet().build(agent, image.toString());
    tenant.serveUntilReady(agent);
    return image;
  }

  private static void change(String agent, String plan) throws IOException {
    var source = pushSource(agent, "second");
    tenant.annotate(agent, ResourceAnnotations.PLAN, source + " " + plan);
    tenant.apply(agent, spec(source));
  }

  private static String spec(Reference source) {
    return "{runtime: node, source: {artifact: '%s'}}".formatted(source);
  }

  private static Reference pushSource(String agent, String text) throws IOException {
    Path program = Files.createDirectories(folder.resolve(agent));
    Files.writeString(program.resolve("index.js"), text);
    var repository = new Reference(registry.host(), PROJECT + "/" + agent + "/source", "");
    return new ArtifactStore(client)
        .push(program, repository, Limits.DEFAULT, Progress.SILENT)
        .reference();
  }

  private static Reference pushImage(RegistryClient pusher, String name) {
    var tag = Reference.parse(registry.host() + "/" + name);
    var layer = name.getBytes(UTF_8);
    var digest = pusher.pushBlob(tag.repository(), layer);
    var config = Json.bytes(Map.of("rootfs", Map.of("diff_ids", List.of(digest.value()))));
    pusher.pushBlob(tag.repository(), config);
    var manifest = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.IMAGE);
    manifest.set(
        "config", Descriptor.of("application/vnd.oci.image.config.v1+json", config).toJson());
    manifest
        .putArray("layers")
        .add(Descriptor.of("application/vnd.oci.image.layer.v1.tar+gzip", layer).toJson());
    return tag.with(pusher.pushManifest(tag, Manifest.IMAGE, Json.bytes(manifest)));
  }
}
