package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.operator.testing.RegistryClient;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a project when it is deleted: nothing, and in which order it goes. */
class ProjectRemovalIT {

  @RegisterExtension static final ApiServer api = ApiServer.sharedWithControllers();

  private static final Duration SOON = Duration.ofSeconds(40);

  @TempDir private static Path folder;
  private static TestRegistry registry;
  private static TestOperator operator;
  private static KubernetesClient client;

  @BeforeAll
  static void start() {
    client = api.client();
    TestKeys.write(folder);
    registry = TestRegistry.start(folder, TestRegistry.lastingPort());
    operator =
        TestOperator.start(api, folder, registry.operatorSettings(Map.of()), Writes.unlimited());
  }

  @AfterAll
  static void stop() {
    operator.close();
    registry.close();
  }

  @Test
  void namespaceAndRepositoriesGoAndTheCredentialIsWorthNothing() {
    create("leaves");
    try (var pusher = pusher("leaves")) {
      assertThat(pusher.push("leaves/hello/source", "v1", "source")).isEqualTo(201);

      client.resources(Project.class).withName("leaves").delete();

      await().atMost(SOON).until(() -> get("leaves") == null);
      assertThat(client.namespaces().withName("mandala-project-leaves").get()).isNull();
      assertThat(pusher.pull("leaves/hello/source", "v1")).isEqualTo(401);
    }

    // The next tenant of that name finds an empty repository, and the old credential stays out.
    create("leaves");
    try (var next = pusher("leaves")) {
      assertThat(next.pull("leaves/hello/source", "v1")).isEqualTo(404);
    }
  }

  @Test
  void aDeletedAgentSparesTheImagesOfRunnersAndJobsAndTheTenantsTags() {
    create("shares");
    var tags = Stream.of("a", "b", "c").map(digit -> "mandala-build-" + digit.repeat(32)).toList();
    var image = registry.host() + "/shares/shop/source:";
    try (var pusher = pusher("shares")) {
      Stream.concat(tags.stream(), Stream.of("0123456789ab"))
          .forEach(tag -> assertThat(pusher.push("shares/shop/source", tag, tag)).isEqualTo(201));
      workload(
          "Runner", "{backend: mock, model: {id: a}, image: '%s'}".formatted(image + tags.get(0)));
      workload(
          "InferenceJob",
          "{input: {text: a}, program: {image: '%s'}}".formatted(image + tags.get(1)));
      var agent = client.resource(workload("Agent", "{source: {image: a}}"));
      await().atMost(SOON).until(() -> !agent.get().getFinalizers().isEmpty());

      agent.delete();

      await().atMost(SOON).until(() -> agent.get() == null);
      assertThat(tags)
          .map(tag -> pusher.pull("shares/shop/source", tag))
          .containsExactly(200, 200, 404);
      assertThat(pusher.pull("shares/shop/source", "0123456789ab")).isEqualTo(200);
    } finally {
      client.resources(Project.class).withName("shares").delete();
    }
  }

  private static HasMetadata workload(String kind, String spec) {
    return client
        .resource(
            "apiVersion: mandala.network/v1alpha1\nkind: %s\nmetadata: {name: shop, namespace: mandala-project-shares}\nspec: %s"
                .formatted(kind, spec))
        .create();
  }

  @Test
  void whileTheNamespaceStaysTheProjectSaysWhy() {
    create("stays");
    var keeper =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName("keeper")
            .withNamespace("mandala-project-stays")
            .withFinalizers("example.org/keep")
            .endMetadata()
            .build();
    client.resource(keeper).create();

    client.resources(Project.class).withName("stays").delete();

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              var ready =
                  StatusConditions.find(get("stays").getStatus().conditions(), "Ready")
                      .orElseThrow();
              assertThat(ready.getReason()).isEqualTo("Deleting");
              assertThat(ready.getMessage()).contains("example.org/keep");
            });
    client
        .resource(keeper)
        .edit(
            map -> {
              map.getMetadata().setFinalizers(null);
              return map;
            });
    await().atMost(SOON).until(() -> get("stays") == null);
  }

  @Test
  void whileTheRegistryIsDownTheProjectWaits() {
    create("waits");
    registry.stop();
    try {
      client.resources(Project.class).withName("waits").delete();

      await()
          .atMost(SOON)
          .untilAsserted(
              () -> {
                var ready =
                    StatusConditions.find(get("waits").getStatus().conditions(), "Ready")
                        .orElseThrow();
                assertThat(ready.getReason()).isEqualTo("RegistryUnavailable");
                assertThat(ready.getMessage()).contains("Retrying");
              });
    } finally {
      registry.start();
    }
    await().atMost(SOON).until(() -> get("waits") == null);
  }

  private static void create(String name) {
    var project = new Project();
    project.getMetadata().setName(name);
    project.setSpec(ProjectSpec.standard());
    client.resource(project).create();
    await()
        .atMost(SOON)
        .until(
            () ->
                get(name).getStatus() != null
                    && StatusConditions.isTrue(get(name).getStatus().conditions(), "Ready"));
  }

  private static Project get(String name) {
    return client.resources(Project.class).withName(name).get();
  }

  private static RegistryClient pusher(String project) {
    var secret =
        client
            .secrets()
            .inNamespace("mandala-project-" + project)
            .withName("mandala-registry-push")
            .get()
            .getData();
    return new RegistryClient(
        text(secret.get("host")), text(secret.get("username")), text(secret.get("password")));
  }

  private static String text(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
